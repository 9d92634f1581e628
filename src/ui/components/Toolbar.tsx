/** A group of buttons with a single tab stop. The arrow keys of its orientation, Home and End move the focus. */
import type { KeyboardEvent, ReactNode, Ref } from 'react';
import { Toolbar as AriaToolbar } from 'react-aria-components';

export interface ToolbarProps {
  readonly label: string;
  readonly orientation?: 'horizontal' | 'vertical';
  readonly className: string;
  readonly onEscape?: () => void;
  readonly ref?: Ref<HTMLDivElement>;
  readonly children: ReactNode;
}

export function Toolbar({ label, onEscape, ...props }: ToolbarProps): ReactNode {
  // Receives the keys that React Aria leaves unhandled. Navigation keys must not reach the page's playback shortcuts.
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    if (event.key === 'Escape' && onEscape !== undefined) onEscape();
    else if (event.key === 'Home') buttons.at(0)?.focus();
    else if (event.key === 'End') buttons.at(-1)?.focus();
    else if (!event.key.startsWith('Arrow')) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <AriaToolbar
      {...props}
      aria-label={label}
      render={(domProps) => <div {...domProps} onKeyDown={onKeyDown} />}
    />
  );
}
