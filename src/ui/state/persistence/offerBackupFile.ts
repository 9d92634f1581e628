/** Recognizes a backup among the files that the user opens, and hands it to the dialog that restores it. */
import { createStore } from 'zustand/vanilla';
import { MAX_SCENARIO_FILE_BYTES } from '../../../scenario/limits';
import { pageStore } from '../stores/globalUiStore';

export const backupFileStore = createStore<{ readonly file: Blob | null }>(() => ({ file: null }));

export function openRestoreDialog(file: Blob): void {
  backupFileStore.setState({ file });
  pageStore.setState({ dialog: 'restore' });
}

/** Returns false for any other file. A backup that is cut off or too large is still recognized. */
export async function offerBackupFile(file: Blob): Promise<boolean> {
  // The caller's own attempt reports a file that cannot be read.
  const start = await file
    .slice(0, MAX_SCENARIO_FILE_BYTES)
    .text()
    .catch(() => '');
  // UTF-16 has a zero byte beside each of these characters.
  const isBackup = /"(?:conclaveBackup|checksums)"\s*:/.test(start.replaceAll('\0', ''));
  if (isBackup) openRestoreDialog(file);
  return isBackup;
}
