/** Simulates dropping a file onto the page. */
import type { Page } from 'playwright/test';

export async function dropFile(page: Page, document: unknown): Promise<void> {
  const data = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'lesson.json', { type: 'application/json' }));
    return transfer;
  }, JSON.stringify(document));
  await page.dispatchEvent('main', 'drop', { dataTransfer: data });
}
