/** The dialog that saves a backup. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { FileButton } from '../../components/forms/FileInput';
import type { StorageKey } from '../../lib/browserStorage';
import { downloadBlob } from '../../lib/download';
import { markWorkExported } from '../../lib/unsavedWork';
import { useAsyncValue } from '../../lib/useAsyncValue';
import { runExportAndReportErrors } from '../../state/actions/runExportAndReportErrors';
import { openRestoreDialog } from '../../state/persistence/offerBackupFile';
import { formatBackup, isTooLarge, MAX_BACKUP_MIB } from './backupFile';
import { readStoredItems } from './storedItems';
import { omitKinds, StudentDataChoice, WorkList } from './WorkList';
import './backup.css';

export function ChooseBackupButton(): ReactNode {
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
  const [omitted, setOmitted] = useState<readonly string[]>([]);
  const stored = useAsyncValue(readStoredItems);
  if (stored === null) return null;
  const shown = omitKinds(stored.items, omitted);
  const save = async (): Promise<void> => {
    // Another tab may have saved since the dialog opened.
    const items = new Map([...shown, ...omitKinds((await readStoredItems()).items, omitted)]);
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
      <StudentDataChoice items={stored.items} omitted={omitted} onChange={setOmitted} />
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
