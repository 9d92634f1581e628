/**
 * Tests Back up my work, and that released work opens. `work-0.5.json` was dumped from a browser that had used a build
 * of 821f5d89, and `work-0.6.json` from one of 146164487, with the backup and the progress link that it gave.
 */
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { chooseFile, downloadFile } from '../support/fileTransfer';
import { GradingPage } from '../support/gradingPageObject';
import { HomeworkPage } from '../support/homeworkPageObject';
import { LearnPage, TeachPage } from '../support/learnPageObject';
import { MyScenarios } from '../support/myScenariosPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { SharePage } from '../support/sharePageObject';

test.use({ ...PAUSED, isolatedContext: true, viewport: { width: 1366, height: 768 } });

const readReleased = (version = '0.5'): Promise<string> =>
  readFile(`e2e/support/work-${version}.json`, 'utf8');

/** Leaves the app, and replaces all that the browser has stored. */
async function replaceStorage(page: Page, dump = '{"local":{},"grading":[]}'): Promise<void> {
  await page.goto('favicon.svg');
  await page.evaluate(async (text) => {
    const { local, grading } = JSON.parse(text, (_, value) =>
      value?.bytes ? Uint8Array.from(value.bytes as string, (one) => one.charCodeAt(0)) : value,
    );
    for (const storage of [localStorage, sessionStorage]) storage.clear();
    Object.assign(localStorage, local);
    const request = indexedDB.open('conclave.grading');
    request.addEventListener('upgradeneeded', () => request.result.createObjectStore('entries'));
    await new Promise((resolve) => request.addEventListener('success', resolve));
    const entries = request.result.transaction('entries', 'readwrite').objectStore('entries');
    entries.clear();
    for (const [key, value] of grading) entries.put(value, key);
    await new Promise((resolve) => entries.transaction.addEventListener('complete', resolve));
    request.result.close();
  }, dump);
}

async function downloadBackup(conclave: ConclavePage): Promise<string> {
  await new CommandPalettePage(conclave).run('backup', /^Back up my work/);
  await expect(conclave.dialog).toContainText("Grading has your students' names");
  const { text } = await downloadFile(conclave.button('Download backup'));
  await conclave.closeDialog();
  return text;
}

async function expectReleasedWork(
  conclave: ConclavePage,
  code = 'Math.min(...node.all)',
): Promise<void> {
  const { page } = conclave;
  const teach = await new TeachPage(conclave).open();
  await expect(teach.drafts).toHaveText([/^Week 5/]);
  await expect(new MyScenarios(conclave).rows).toHaveText([/^Week 6 demo (Raft|Bully)/]);
  const grading = new GradingPage(conclave);
  await grading.open();
  await expect(grading.rows).toHaveText([/Student/, /Zoë s1.*0\.5/, /Bob s2.*No submission/]);
  await grading.showDetails('Zoë');
  await expect(grading.main.getByLabel('Note')).toHaveValue('Half for the method');
  await conclave.goToPage('Code');
  await expect(page.locator('.cm-content')).toContainText(code);
  const { grading: entries } = JSON.parse(await readReleased());
  await dropFile(page, JSON.parse(entries.at(-1)[1]));
  const homework = new HomeworkPage(page);
  await homework.enter('s1');
  await expect(homework.panel).toContainText(/This is your homework.*Count21/);
}

test(
  'released storage opens whole, and so does its backup in an empty browser',
  FULL,
  async ({ page }) => {
    const released = await readReleased();
    await replaceStorage(page, released);
    // Neither Teach nor Code has been loaded.
    let conclave = await openRun(page);
    const backup = await downloadBackup(conclave);
    const { items } = JSON.parse(backup);
    for (const [key, text] of Object.entries(JSON.parse(released).local))
      if (!/^conclave\.(work|programLanguage)$/.test(key))
        expect(items[key.replace('conclave.', '')], key).toBe(text);
    await expect((await new LearnPage(conclave).open()).nextCard).toContainText('Bully');
    await expectReleasedWork(conclave);

    await replaceStorage(page);
    conclave = await openRun(page);
    await new TeachPage(conclave).open();
    await chooseFile(conclave.button('Open file'), backup, 'backup.json');
    await expect(conclave.dialog).toContainText(
      /New to this browser.*Week 6 demo.*students' names/,
    );
    await expectNoAxeViolations(page, 'restoring a backup');
    await conclave.button('Restore').click();
    await expect(conclave.notices).toContainText('The backup has been restored.');
    expect(JSON.parse(await downloadBackup(conclave))).toEqual(JSON.parse(backup));
    await expect((await new LearnPage(conclave).open()).nextCard).toContainText('Bully');
    await expectReleasedWork(conclave);

    await test.step('Share opens a backup, and a changed mark is replaced only on request', async () => {
      await replaceStorage(page, released.replaceAll('Half for the method', 'Changed since'));
      conclave = await openRun(page);
      await new SharePage(conclave).openFile(Buffer.from(backup), 'backup.json');
      const conflict = conclave.dialog.getByRole('group', { name: /Week 5.*Zoë/ });
      await expect(conflict.getByLabel(/^This browser.*Changed since/)).toBeChecked();
      await expectNoAxeViolations(page, 'a conflict');
      await conflict.getByLabel(/^Backup.*Half for the method/).check();
      await conclave.button('Restore').click();
      await expect(conclave.notices).toContainText('The backup has been restored.');
      expect(await downloadBackup(conclave)).toContain('Half for the method');
    });
  },
);

test(
  'Teach warns of storage that may be deleted, and a backup can leave out all students’ data',
  FULL,
  async ({ page }) => {
    await replaceStorage(page, await readReleased());
    await page.addInitScript(() => {
      StorageManager.prototype.persisted = async () => 'isPersistent' in window;
    });
    const conclave = await openRun(page);
    await new TeachPage(conclave).open();
    const warning = page.getByText('has not agreed to keep your work permanently');
    await expect(warning).toBeVisible();
    await conclave.button('Back up my work').click();
    await expect(conclave.button('Download backup')).toBeVisible();
    await expectNoAxeViolations(page, 'Back up my work');
    await conclave.dialog.getByLabel('Include grading').uncheck();
    await expect(conclave.dialog).toContainText(/Zoë \(s1\).*students' names and IDs/);
    await conclave.dialog.getByLabel('Include answers to homework').uncheck();
    const { text } = await downloadFile(conclave.button('Download backup'));
    expect(text).toContain('Week 6 demo');
    expect(text).not.toMatch(/Half for the method|roster|uploads|Zoë|\bs1\b/);
    await conclave.closeDialog();

    const readStorage = (): Promise<object> =>
      page.evaluate(() => Object.fromEntries(Object.entries(localStorage)));
    const before = await readStorage();
    await dropFile(page, { conclaveBackup: 2 });
    await expect(conclave.dialog).toContainText(/has version 2.*Nothing has been changed/);
    await chooseFile(conclave.button('Restore a backup'), text, 'backup.json');
    await expect(conclave.dialog).toContainText('adds nothing');
    await conclave.closeDialog();
    expect(await readStorage()).toEqual(before);

    await page.evaluate(() => Object.assign(window, { isPersistent: true }));
    await new LearnPage(conclave).open();
    await new TeachPage(conclave).open();
    await expect(page.getByText('A backup is one file')).toBeVisible();
    await expect(warning).toBeHidden();
  },
);

test('the storage, the backup and the progress link of 0.6 open whole', FULL, async ({ page }) => {
  const released = await readReleased('0.6');
  const { backup, progressLink } = JSON.parse(released);
  const expectProgress = async (conclave: ConclavePage): Promise<LearnPage> => {
    const learn = await new LearnPage(conclave).open();
    await expect(learn.unit('Bully')).toContainText(/1 of 8 correct 1\smissed/);
    return learn;
  };
  const expectEverything = async (conclave: ConclavePage): Promise<void> => {
    const learn = await expectProgress(conclave);
    await expect(learn.activity(/^Puzzles/)).toContainText('2 of 9 solved');
    await learn.openUnit('3 Ring');
    await expect(learn.activity(/^Lab.*Ring election.*done$/)).toBeVisible();
    await expectReleasedWork(conclave, '// Week 7');
  };
  await replaceStorage(page, released);
  await expectEverything(await openRun(page));

  await replaceStorage(page);
  const conclave = await openRun(page);
  await dropFile(page, JSON.parse(backup));
  await conclave.button('Restore').click();
  await expect(conclave.notices).toContainText('The backup has been restored.');
  await expectEverything(conclave);

  await replaceStorage(page);
  await page.goto(`./${progressLink}`);
  await conclave.button('Add progress').click();
  // The links of 0.6 had no puzzles and no labs.
  await expectProgress(conclave);
});

test(
  'a damaged backup gives its intact items, an older demo as a copy, and the reason for a failure',
  FULL,
  async ({ page }) => {
    const released = await readReleased('0.6');
    await replaceStorage(page, released);
    const backup = await downloadBackup(await openRun(page));
    const { local } = JSON.parse(released);
    const key = Object.keys(local).find((one) => one.startsWith('conclave.scenario.'))!;
    const later = local[key].replace('":1}}', '":2}}').replace('"say":"', '"say":"Overwritten. ');
    await replaceStorage(page, JSON.stringify({ local: { [key]: later }, grading: [] }));
    const conclave = await openRun(page);
    await conclave.goToPage('Teach');
    await chooseFile(
      conclave.button('Open file'),
      backup.replace('Week 7', 'Week "'),
      'backup.json',
    );
    await expect(conclave.dialog).toContainText(/1 item is left out.*Programs/);
    await expect(conclave.dialog.getByLabel(/^Week 6 demo \(version of /)).toBeChecked();
    await page.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException('', 'QuotaExceededError');
      };
    });
    await conclave.button('Restore').click();
    await expect(conclave.dialog.getByRole('alert')).toContainText('no room for the submissions');
    await conclave.dialog.getByLabel('Include grading').uncheck();
    await conclave.button('Restore').click();
    await expect(new MyScenarios(conclave).rows).toHaveText([/^Week 6 demo/, /^Week 6 demo/]);
    await expect(new MyScenarios(conclave).rows.filter({ hasText: 'version of' })).toHaveCount(1);
    await expect(new TeachPage(conclave).drafts).toHaveText([/^Week 5/]);
  },
);
