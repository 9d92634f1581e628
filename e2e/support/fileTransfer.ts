/** Downloads files from the page, and gives files to it. */
import { readFile } from 'node:fs/promises';
import type { Locator } from 'playwright/test';

export interface DownloadedFile {
  readonly name: string;
  readonly bytes: Buffer;
  readonly text: string;
}

export async function downloadFile(button: Locator): Promise<DownloadedFile> {
  // A video takes longer than an action may.
  const started = button.page().waitForEvent('download', { timeout: 0 });
  const [download] = await Promise.all([started, button.click()]);
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), bytes, text: bytes.toString() };
}

/** Clicks a button that opens the file chooser, and chooses a file with this content. */
export async function chooseFile(
  button: Locator,
  content: Buffer | string,
  name = 'file.txt',
): Promise<void> {
  const [chooser] = await Promise.all([button.page().waitForEvent('filechooser'), button.click()]);
  const mimeType = name.endsWith('.json') ? 'application/json' : 'text/plain';
  await chooser.setFiles({ name, mimeType, buffer: Buffer.from(content) });
}
