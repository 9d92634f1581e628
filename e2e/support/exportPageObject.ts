/** The page object for the Export dialog, and for the page as it is printed. */
import type { Locator } from 'playwright/test';
import type { ExportableView } from '../../src/export/renderRunSvg';
import type { ConclavePage } from './conclavePageObject';
import type { DownloadedFile } from './fileTransfer';
import { downloadFile } from './fileTransfer';
import { getBox } from './geometry';
import { expect } from './playwrightFixtures';
import { SharePage } from './sharePageObject';
import { chooseOption, listOptions } from './select';

const BUTTONS = {
  svg: 'Save as SVG',
  png: 'Save as PNG',
  mermaid: 'Sequence diagram',
  shiviz: 'ShiViz log',
  jsonLines: 'JSON Lines',
  animation: 'Export animation',
} as const;

export type ExportKind = keyof typeof BUTTONS;
export const EXPORT_KINDS = Object.keys(BUTTONS) as readonly ExportKind[];

export class ExportPage {
  readonly heading: Locator;
  readonly preview: Locator;
  readonly forSlides: Locator;
  /** The note that the range to export is the playback loop. */
  readonly loopNote: Locator;
  /** The note that says which steps the image shows. */
  readonly stepsNote: Locator;
  readonly progress: Locator;
  readonly cancel: Locator;
  readonly error: Locator;
  readonly allButtons: Locator;
  /** The link to the run that is added to the page for printing. */
  readonly printedLink: Locator;
  private readonly format: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { dialog, page } = conclave;
    this.heading = dialog.getByRole('heading', { name: 'Export' });
    this.preview = dialog.getByRole('img', { name: 'Image preview' });
    this.forSlides = dialog.getByLabel('For slides (16:9, larger text)');
    this.loopNote = dialog.getByText(/^Current loop: /);
    this.stepsNote = dialog.getByText(/^Steps from /);
    this.progress = dialog.getByRole('progressbar');
    this.cancel = conclave.button('Cancel');
    this.error = dialog.getByRole('alert');
    this.allButtons = dialog.getByRole('button');
    this.printedLink = page.getByRole('contentinfo').getByRole('link');
    this.format = dialog.getByRole('combobox', { name: 'Format' });
  }

  async openFromShareDialog(): Promise<void> {
    await new SharePage(this.conclave).open();
    await this.conclave.dialog.getByRole('button', { name: 'Export' }).click();
    await expect(this.preview).toHaveAttribute('src', /^blob:/);
  }

  async openFromMenu(): Promise<void> {
    await this.conclave.chooseFromMenu('Share');
    await this.conclave.button('Export').click();
  }

  /** Right-clicks the background of the cluster view. */
  async openFromContextMenu(): Promise<void> {
    const { page, stage } = this.conclave;
    const { x, y } = await getBox(stage);
    await page.mouse.click(x + 20, y + 20, { button: 'right' });
    await page.getByRole('menuitem', { name: 'Export image' }).click();
  }

  button(kind: ExportKind): Locator {
    return this.conclave.dialog.getByRole('button', { name: BUTTONS[kind], exact: true });
  }

  async chooseContent(content: ExportableView): Promise<void> {
    const select = this.conclave.dialog.getByRole('combobox', { name: 'Content' });
    if ((await select.getAttribute('data-value')) !== content) await chooseOption(select, content);
  }

  /** Cancels an animation export. Returns the role of what has the focus as soon as the button is gone. */
  async cancelAndGetFocusedRole(): Promise<string | null> {
    return this.cancel.evaluate(
      (button: HTMLElement) =>
        new Promise<string | null>((resolve) => {
          const observer = new MutationObserver(() => {
            if (button.isConnected) return;
            observer.disconnect();
            resolve(document.activeElement?.getAttribute('role') ?? null);
          });
          observer.observe(document.body, { childList: true, subtree: true });
          button.focus();
          button.click();
        }),
    );
  }

  async chooseDarkTheme(): Promise<void> {
    await chooseOption(this.conclave.dialog.getByRole('combobox', { name: 'Theme' }), 'night');
  }

  save(kind: ExportKind): Promise<DownloadedFile> {
    return downloadFile(this.button(kind));
  }

  async saveAnimation(format: string): Promise<DownloadedFile> {
    await chooseOption(this.format, format);
    return this.save('animation');
  }

  /** Returns WebM, and MP4 if this build of Chromium has an H.264 encoder. */
  async listVideoFormats(): Promise<readonly string[]> {
    await expect.poll(() => listOptions(this.format, 'value')).toContain('webm');
    const hasMp4 = (await listOptions(this.format, 'value')).includes('mp4');
    return hasMp4 ? ['webm', 'mp4'] : ['webm'];
  }
}
