/** The title of the Code page, which opens the list of assignments. */
import { ChevronDown, FolderOpen } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { ASSIGNMENT_IDS } from '../../../../assignments/assignmentCatalog';
import { FileInput } from '../../../components/forms/FileInput';
import { DropdownButton, MenuChoices, MenuItem } from '../../../components/Menu';
import { useApp } from '../../../state/context/appContext';
import { assignmentStore, listAssignments } from '../drafts/assignmentStore';
import { openAssignmentFile, switchAssignment } from '../actions/chooseAssignment';

const NO_ASSIGNMENT = 'none';

function AssignmentChoices(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { choice } = assignmentStore.getState();
  const listed = listAssignments();
  const isListed = choice === null || listed.some(({ key }) => key === choice.key);
  const all = isListed ? listed : [...listed, choice];
  const choices = all.map(({ key, assignment: { title } }) => ({
    id: key,
    label: ASSIGNMENT_IDS.includes(key) ? title : t('assignment.fromFile', { title }),
  }));
  return (
    <MenuChoices
      label={t('assignment.menu')}
      choices={[...choices, { id: NO_ASSIGNMENT, label: t('assignment.none') }]}
      selected={choice?.key ?? NO_ASSIGNMENT}
      onSelect={(id) => switchAssignment(app, all.find(({ key }) => key === id) ?? null)}
    />
  );
}

export function AssignmentMenu(): ReactNode {
  const { t } = useTranslation();
  const picker = useRef<HTMLInputElement>(null);
  const title = useStore(assignmentStore).choice?.assignment.title ?? t('assignment.free');
  const [label, openLabel] = [t('assignment.menu'), t('assignment.open')];
  return (
    <>
      <DropdownButton
        className="code-toolbar__title"
        label={label}
        aria-label={`${label}: ${title}`}
        items={
          <>
            <AssignmentChoices />
            <MenuItem
              label={openLabel}
              icon={FolderOpen}
              onAction={() => picker.current?.click()}
            />
          </>
        }
      >
        <span>{title}</span>
        <ChevronDown size={16} aria-hidden />
      </DropdownButton>
      <FileInput
        ref={picker}
        label={openLabel}
        accept=".json,.jsonc"
        onChoose={([file]) => void openAssignmentFile(file)}
      />
    </>
  );
}
