/** Opens the browser's picker for one file, several files or a folder. */
import type { LucideIcon } from 'lucide-react';
import { FolderOpen } from 'lucide-react';
import type { DragEvent, ReactNode, Ref } from 'react';
import { useRef } from 'react';
import { Button } from '../Button';

interface Options {
  readonly label: string;
  readonly picks?: 'file' | 'files' | 'folder';
  /** The extensions and media types to offer, separated by commas. */
  readonly accept?: string;
  readonly onChoose: (files: readonly [File, ...File[]]) => void;
}

/** The picker without a button, for a menu item. Call `click()` on `ref` to open it. */
export function FileInput(props: Options & { readonly ref: Ref<HTMLInputElement> }): ReactNode {
  const { ref, label, picks = 'file', accept, onChoose } = props;
  return (
    <input
      ref={ref}
      hidden
      type="file"
      name={label}
      accept={accept}
      multiple={picks !== 'file'}
      {...(picks === 'folder' && { webkitdirectory: '' })}
      onChange={({ target }) => {
        const [first, ...others] = target.files ?? [];
        // Lets the user choose the same file again.
        target.value = '';
        if (first !== undefined) onChoose([first, ...others]);
      }}
    />
  );
}

interface FileButtonProps extends Options {
  readonly icon?: LucideIcon;
  readonly tip?: string;
}

export function FileButton({ icon = FolderOpen, tip, ...options }: FileButtonProps): ReactNode {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button
        variant="outlined"
        icon={icon}
        tip={tip ?? options.label}
        onPress={() => picker.current?.click()}
      >
        {options.label}
      </Button>
      <FileInput ref={picker} {...options} />
    </>
  );
}

/** Returns a handler for `onDrop` that passes on the first file, and leaves dropped text alone. */
export function handleFileDrop(onDrop: (file: File, all: DataTransfer) => void) {
  return (event: DragEvent): void => {
    const file = event.dataTransfer.files[0];
    if (file === undefined) return;
    // Otherwise the page would try to open the file as a scenario.
    event.stopPropagation();
    event.preventDefault();
    onDrop(file, event.dataTransfer);
  };
}
