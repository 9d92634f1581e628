/** A learning management system for tests: `scorm-again` above a frame of Moodle's size. It keeps only what was committed. */
import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { unzipSync } from 'fflate';
import { DomUtils, parseDocument } from 'htmlparser2';
import type { FrameLocator, Locator, Page } from 'playwright/test';
import { expect } from './playwrightFixtures';

const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};

/** `scorm-again` allows 64,000 characters of work, so strict mode adds the specification's limit. */
const formatPlayer = (
  cmi: object,
  isStrict: boolean,
): string => `<!doctype html><meta charset="utf-8"><script src="runtime.js"></script><script>
  localStorage.clear();
  sessionStorage.clear();
  window.API = new Scorm12API({ lmsCommitUrl: 'commit', logLevel: 5 });
  API.loadFromJSON(${JSON.stringify({ cmi })});
  const set = API.LMSSetValue.bind(API);
  API.LMSSetValue = (name, value) => {
    if (${isStrict} && value.length > 4096) return 'false';
    const result = set(name, value);
    if (result !== 'true') console.error('Invalid call for', name);
    return result;
  };
</script><body style="margin: 0"><iframe src="index.html" width="900" height="666" style="border: 0"></iframe>`;

export class ScormLms {
  readonly frame: FrameLocator;
  readonly bar: Locator;
  readonly dialog: Locator;
  cmi = {
    core: { student_id: 's1001', student_name: 'Lovelace, Ada', score: { raw: '' } },
    comments: '',
  };
  isStrict = true;
  isDown = false;
  isOffline = false;
  /** Like Moodle, it still reports them as successful. */
  losesCommits = false;

  constructor(readonly page: Page) {
    this.frame = page.frameLocator('iframe');
    this.bar = this.frame.getByRole('banner');
    this.dialog = this.frame.getByRole('dialog');
  }

  /** Serves only the files that the manifest lists. */
  async upload(zip: Uint8Array): Promise<void> {
    const entries = unzipSync(zip);
    const manifest = parseDocument(Buffer.from(entries['imsmanifest.xml']!).toString(), {
      xmlMode: true,
    });
    const listed = DomUtils.getElementsByTagName('file', manifest).map(
      ({ attribs }) => attribs['href']!,
    );
    const files = new Map<string, Buffer | string>(
      listed.map((path) => [path, Buffer.from(entries[path]!)]),
    );
    files.set('runtime.js', await readFile('node_modules/scorm-again/dist/scorm12.js'));
    await this.page.context().route('**/lms/**', (route, request) => {
      const path = request.url().replace(/.*?\/lms\//, '');
      if (path === 'commit') {
        if (!this.isDown && !this.losesCommits)
          this.cmi = JSON.parse(request.postData() ?? 'null')?.cmi ?? this.cmi;
        return route.fulfill({
          json: { result: String(!this.isDown), errorCode: this.isDown ? 101 : 0 },
        });
      }
      if (this.isOffline) return route.abort('aborted');
      const body = path === 'player.html' ? formatPlayer(this.cmi, this.isStrict) : files.get(path);
      const contentType = TYPES[extname(path)] ?? 'application/octet-stream';
      return route.fulfill(body === undefined ? { status: 404 } : { body, contentType });
    });
  }

  /** Like a login to Moodle, even a visit from the same browser starts without local storage. */
  async visit(isSameBrowser = false): Promise<void> {
    await this.page.goto('./favicon.svg');
    if (!isSameBrowser)
      await this.page.evaluate(async () => {
        for (const { name } of await indexedDB.databases()) indexedDB.deleteDatabase(name!);
      });
    await this.page.goto('./lms/player.html');
    await expect(this.bar).toBeVisible();
  }

  /** Waits until the work is saved, and returns to it with empty browser storage. */
  async visitAgain(): Promise<void> {
    await expect(this.bar).toContainText('Saved');
    await this.visit();
  }

  button(name: string | RegExp): Locator {
    return this.frame.getByRole('button', { name, exact: true }).last();
  }

  /** Returns the score that the LMS has received. */
  async submit(): Promise<string> {
    await this.button('Submit').click();
    await this.button('Submit now').click();
    await expect(this.dialog).toContainText('Submitted.');
    await this.button('Close').click();
    return this.cmi.core.score.raw;
  }
}
