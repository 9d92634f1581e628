/** The dialog that saves a backup, and the one that shows what a backup would change before restoring it. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { Checkbox } from '../../components/forms/Checkbox';
import { FileButton } from '../../components/forms/FileInput';
import { ProblemList } from '../../components/ProblemList';
import type { StorageKey } from '../../lib/browserStorage';
import { downloadBlob } from '../../lib/download';
import { markWorkExported } from '../../lib/unsavedWork';
import { useAsyncValue } from '../../lib/useAsyncValue';
import { isGradingItem } from '../../pages/teach/grading/gradingStorage';
import { runExportAndReportErrors } from '../../state/actions/runExportAndReportErrors';
import { backupFileStore, openRestoreDialog } from '../../state/persistence/offerBackupFile';
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';
import type { Items } from './backupFile';
import { formatBackup, isTooLarge, MAX_BACKUP_MIB, readBackup } from './backupFile';
import { findRule, nameItem, WORK_KINDS } from './backupRules';
import { OUTCOMES, planRestore } from './planRestore';
import { readStoredItems, writeItems } from './storedItems';
import './backup.css';

const MAX_NAMES_SHOWN = 8;

const close = (): void => pageStore.setState({ dialog: null });
const isGrading = (key: string): boolean => findRule(key)?.kind === 'grading';
const selectItems = (items: Items, isWanted: (key: string) => boolean): Items =>
  new Map([...items].filter(([key]) => isWanted(key)));

/** One line for each kind of work. */
function WorkList({ items }: { readonly items: Items }): ReactNode {
  const { t } = useTranslation();
  const lines = WORK_KINDS.flatMap((kind) => {
    const found = [...selectItems(items, (key) => findRule(key)?.kind === kind)];
    if (found.length === 0) return [];
    const names = [...new Set(found.map(([key, text]) => nameItem(key, text)))].filter(Boolean);
    const count = names.length - MAX_NAMES_SHOWN;
    const shown = [
      ...names.slice(0, MAX_NAMES_SHOWN),
      ...(count > 0 ? [t('backup.more', { count })] : []),
    ];
    return (
      <li key={kind}>
        <b>{t(`backup.kind.${kind}`)}</b>
        {shown.length > 0 && `: ${shown.join(' · ')}`}
      </li>
    );
  });
  return <ul className="bullets">{lines}</ul>;
}

function StudentDataWarning({ items }: { readonly items: Items }): ReactNode {
  const { t } = useTranslation();
  const hasStudentData = [...items.keys()].some(
    (key) => (isGrading(key) && key !== 'last') || findRule(key)?.kind === 'homework',
  );
  return hasStudentData && <p className="callout">{t('backup.studentData')}</p>;
}

function ChooseBackupButton(): ReactNode {
  const { t } = useTranslation();
  return (
    <FileButton
      label={t('backup.restore')}
      accept=".json,application/json"
      onChoose={([file]) => openRestoreDialog(file)}
    />
  );
}

export function BackupDialog(): ReactNode {
  const { t } = useTranslation();
  const [hasGrading, setHasGrading] = useState(true);
  const stored = useAsyncValue(readStoredItems);
  if (stored === null) return null;
  const isIncluded = (key: string): boolean => hasGrading || !isGrading(key);
  const shown = selectItems(stored.items, isIncluded);
  const save = async (): Promise<void> => {
    // Another tab may have saved since the dialog opened.
    const items = new Map([...shown, ...selectItems((await readStoredItems()).items, isIncluded)]);
    const file = formatBackup(items);
    if (isTooLarge(file)) throw new Error(t('backup.tooLarge', { limit: MAX_BACKUP_MIB }));
    downloadBlob(`conclave-backup-${new Date().toISOString().slice(0, 10)}.json`, file);
    for (const key of items.keys()) markWorkExported(key as StorageKey);
  };
  return (
    <div className="stack">
      <p>{t(stored.items.size > 0 ? 'backup.intro' : 'backup.empty')}</p>
      <WorkList items={shown} />
      {stored.lacksGrading && (
        <p className="error-text" role="alert">
          {t('backup.lacksGrading')}
        </p>
      )}
      {[...stored.items.keys()].some(isGrading) && (
        <Checkbox
          label={t('backup.includeGrading')}
          checked={hasGrading}
          onChange={setHasGrading}
        />
      )}
      <StudentDataWarning items={shown} />
      <div className="row dialog__buttons">
        {shown.size > 0 && (
          <Button
            variant="primary"
            icon={Download}
            onPress={() => void runExportAndReportErrors(save)}
          >
            {t('backup.download')}
          </Button>
        )}
        <ChooseBackupButton />
      </div>
    </div>
  );
}

export function RestoreDialog(): ReactNode {
  const { t } = useTranslation();
  const { file } = useStore(backupFileStore);
  const read = useAsyncValue(
    useCallback(() => Promise.all([readBackup(file!), readStoredItems()]), [file]),
  );
  if (read === null) return <p role="status">{t('restore.reading')}</p>;
  const [backup, stored] = read;
  if (backup.ok) return <RestoreForm backup={backup.value} stored={stored.items} />;
  return (
    <div className="stack">
      <ProblemList problems={backup.problems} />
      <p>{t('restore.unchanged')}</p>
      <div className="row">
        <ChooseBackupButton />
      </div>
    </div>
  );
}

function RestoreForm(props: { readonly backup: Items; readonly stored: Items }): ReactNode {
  const { t } = useTranslation();
  const { backup } = props;
  const [stored, setStored] = useState(props.stored);
  const [prefersBackup, setPrefersBackup] = useState(false);
  const [problem, setProblem] = useState('');
  const { writes, outcomes } = useMemo(
    () => planRestore(stored, backup, prefersBackup),
    [stored, backup, prefersBackup],
  );
  const restore = async (): Promise<void> => {
    const { items: latest } = await readStoredItems();
    if ([...writes.keys()].some((key) => latest.get(key) !== stored.get(key))) {
      setStored(latest);
      return setProblem(t('restore.outdated'));
    }
    // An open class would write its earlier submissions over the restored ones.
    const grading = [...writes.keys()].some(isGradingItem)
      ? await import('../../pages/teach/grading/gradingStore')
      : null;
    await writeItems(writes);
    if (grading?.gradingStore.getState().activity) grading.closeActivity();
    close();
    showNotice({ key: 'restore.done', values: {}, tone: 'done', way: null });
  };
  const fail = ({ message }: Error): void => setProblem(t('restore.failed', { why: message }));
  return (
    <div className="stack">
      {outcomes.size === 0 && <p role="status">{t('restore.nothing')}</p>}
      {OUTCOMES.map((outcome) => {
        const items = selectItems(backup, (key) => outcomes.get(key) === outcome);
        return (
          items.size > 0 && (
            <section key={outcome}>
              <p>{t(`restore.outcome.${outcome}`, { count: items.size })}</p>
              <WorkList items={items} />
              {outcome === 'conflict' && (
                <Checkbox
                  label={t('restore.preferBackup')}
                  checked={prefersBackup}
                  onChange={setPrefersBackup}
                />
              )}
            </section>
          )
        );
      })}
      <StudentDataWarning items={backup} />
      {problem !== '' && (
        <p className="error-text" role="alert">
          {problem}
        </p>
      )}
      <div className="row dialog__buttons">
        {writes.size > 0 && (
          <Button variant="primary" onPress={() => void restore().catch(fail)}>
            {t('restore.confirm')}
          </Button>
        )}
        <Button variant="outlined" onPress={close}>
          {t('restore.cancel')}
        </Button>
      </div>
    </div>
  );
}
