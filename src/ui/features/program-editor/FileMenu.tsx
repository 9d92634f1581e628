/** The editor's File menu: examples, opening and downloading files, and the saved drafts. */
import { ChevronDown, Download, FolderOpen, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { PYTHON_STUB } from '../../../programs/examples';
import type { ExampleId } from '../../../programs/examples';
import { Button } from '../../components/Button';
import { FileInput } from '../../components/FileInput';
import { MenuChoices, MenuItem, MenuPopover, MenuSection } from '../../components/Menu';
import { downloadText } from '../../lib/download';
import { useApp } from '../../state/context/appContext';
import {
  deleteDraft,
  draftStore,
  getDraftLanguage,
  listDrafts,
  openExample,
  openSource,
  selectDraft,
} from './draftStore';
import { listEarnedSolutions } from './exampleSolutions';
import { SHARED_NAME, downloadDraft, openProgram } from './programFiles';
import { useDraftLanguage } from './useDraftLanguage';

function ExampleItem({ id }: { readonly id: ExampleId }): ReactNode {
  const { t } = useTranslation();
  const language = useDraftLanguage();
  return <MenuItem label={t(`editor.example.${id}`)} onAction={() => openExample(id, language)} />;
}

function FileMenuItems({ onOpenFile }: { readonly onOpenFile: () => void }): ReactNode {
  const { t, i18n } = useTranslation();
  const { program } = useApp().session.scenario;
  const { draft: current } = draftStore.getState();
  const solutions = listEarnedSolutions();
  const drafts = listDrafts();
  const dates = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <>
      <MenuSection label={t('editor.new')}>
        <ExampleItem id="template" />
        <MenuItem label={t('editor.open')} icon={FolderOpen} onAction={onOpenFile} />
        {program !== undefined && program !== current.source && (
          <MenuItem
            label={t('editor.showRunning')}
            onAction={() => openSource(SHARED_NAME, program)}
          />
        )}
      </MenuSection>
      <MenuSection label={t('editor.thisProgram')}>
        <MenuItem label={t('editor.download')} icon={Download} onAction={downloadDraft} />
        {getDraftLanguage(current) === 'python' && (
          <MenuItem
            label={t('editor.downloadStub')}
            icon={Download}
            onAction={() => downloadText(PYTHON_STUB.name, PYTHON_STUB.text, 'text/plain')}
          />
        )}
        <MenuItem label={t('editor.delete')} icon={Trash2} onAction={deleteDraft} />
      </MenuSection>
      {drafts.length > 0 && (
        <MenuChoices
          label={t('editor.drafts')}
          choices={drafts.map(({ id, name, editedAt }) => ({
            id,
            label: t('editor.draft', { name, time: dates.format(editedAt) }),
          }))}
          selected={current.id}
          onSelect={(id) => selectDraft(drafts.find((draft) => draft.id === id) ?? current)}
        />
      )}
      {solutions.length > 0 && (
        <MenuSection label={t('editor.solutions')}>
          {solutions.map((id) => (
            <ExampleItem key={id} id={id} />
          ))}
        </MenuSection>
      )}
    </>
  );
}

export function FileMenu(): ReactNode {
  const { t } = useTranslation();
  const trigger = useRef<HTMLButtonElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        ref={trigger}
        className="editor__file"
        label={t('editor.file')}
        opensMenu
        expanded={isOpen}
        onPress={() => setOpen(!isOpen)}
      >
        {t('editor.file')}
        <ChevronDown size={16} aria-hidden />
      </Button>
      {isOpen && (
        <MenuPopover label={t('editor.file')} triggerRef={trigger} onClose={() => setOpen(false)}>
          <FileMenuItems onOpenFile={() => picker.current?.click()} />
        </MenuPopover>
      )}
      <FileInput
        ref={picker}
        label={t('editor.open')}
        accept=".js,.mjs,.ts,.mts,.py,.txt"
        onChoose={([file]) => void openProgram(file)}
      />
    </>
  );
}
