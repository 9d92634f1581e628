/** Tests saving runs as files, and opening files and links in the forms in which people pass them on. */
import { algorithm as raft } from '../../src/algorithms/raft/index';
import { getCurrentVersions } from '../../src/scenario/versions/simulatorVersions';
import { EmbedPage } from '../support/embedPageObject';
import { ErrorPage } from '../support/errorPageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { openRaftRun, openRun } from '../support/openRun';
import { setUrlFragment } from '../support/openRunInPlace';
import { BEFORE_NOTICE_EXPIRES, expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { SharePage } from '../support/sharePageObject';

test(
  'a run opens from its saved file, and a link opens despite the text around it',
  FULL,
  async ({ page, baseURL }) => {
    const conclave = await openRaftRun(page, 'crashed');
    const share = new SharePage(conclave);

    await test.step('a saved file', async () => {
      await share.open();
      const saved = await share.saveFile();
      await page.keyboard.press('Escape');
      await page.keyboard.press('Shift+R');
      await expect.poll(() => conclave.getLinkInUrl()?.document['seed']).not.toBe('3');
      await share.openFile(saved.bytes);
      await conclave.expectSeed('3');
      expect(conclave.getCommands()).toMatchObject([{ do: 'crash', node: 'leader' }]);
    });

    await test.step('a link in the URL, in a file and in pasted text', async () => {
      const { fragment, us } = await findMomentInClusterState('election', 'raft', 9);
      await setUrlFragment(page, `${fragment}).&amp;utm_source=mail`);
      await expect(conclave.nodes).toHaveCount(9);
      await conclave.expectMs(us);

      const crashed = await findMomentInClusterState('crashed', 'raft', 5);
      await share.openFile(
        Buffer.from(`Hello Ada,\n> look: <${baseURL}${crashed.fragment}>.\n`),
        'mail.txt',
      );
      await expect(conclave.nodes).toHaveCount(5);

      await share.paste(`Look: ${baseURL}${fragment.replace('#', '%23')}.`);
      await expect(conclave.nodes).toHaveCount(9);
    });
  },
);

test(
  'older links and files warn, and a saved file records the versions',
  FULL,
  async ({ page }) => {
    const scenario = { v: 2, algorithm: 'raft', nodes: 3 } as const;
    const first = { engine: 1, algorithm: 1 };
    const link = await createShareLink({ ...scenario, view: { select: 'n1' } }, undefined, first);
    const conclave = await openRun(page, link);
    const share = new SharePage(conclave);
    await expect(conclave.notices).toContainText(/raft algorithm \(version 1, .* been corrected/);

    await share.openFile({ ...scenario, nodes: 4, v: 1 });
    await expect(conclave.notices).toContainText('This scenario has format version 1');

    await share.open();
    const saved = JSON.parse((await share.saveFile()).text) as object;
    expect(saved).toMatchObject({ v: 2, made: getCurrentVersions(raft) });
    await page.keyboard.press('Escape');
    await share.openFile({ ...saved, nodes: 5 });
    await expect(conclave.nodes).toHaveCount(5);
    await expect(conclave.notices).not.toContainText('may differ', BEFORE_NOTICE_EXPIRES);

    await page.goto(`embed.html${link}`);
    await expect(new EmbedPage(page).versionWarning).toBeInViewport();
  },
);

test('a run too large for a share link survives a reload and Back', FULL, async ({ page }) => {
  const conclave = await openRun(
    page,
    (await findMomentInClusterState('rest', 'raft', 9)).fragment,
  );
  const commands = Array.from({ length: 3000 }, (_, at) => ({
    atMs: 5000 + ((at * 7919) % 9973) + at / 1000,
    do: 'heal',
  }));
  await new SharePage(conclave).openFile({
    v: 2,
    algorithm: 'raft',
    nodes: 7,
    commands,
    Name: 'Long',
    tint: 'red',
  });
  await expect(conclave.nodes).toHaveCount(7);
  await expect(conclave.notices).toContainText('Name: The key "Name" was interpreted as "name".');
  await expect(conclave.notices).toContainText('tint: Unknown key "tint".');
  await expect(page).toHaveURL(/#kept=/);
  await expect(conclave.notices).toContainText('too large for a share link');

  await expect(conclave.leaders).toHaveCount(1);
  const leader = await conclave.leader();
  await page.keyboard.press('c');
  await conclave.expectCrashed(leader);
  await page.reload();
  await expect(conclave.nodes).toHaveCount(7);
  await conclave.expectCrashed(leader);
  await expect(page).toHaveURL(/#kept=/);
  await page.goBack();
  await expect(conclave.nodes).toHaveCount(9);
  await page.goForward();
  await expect(conclave.nodes).toHaveCount(7);
});

test(
  'reads UTF-16, code fences and lenient JSON, and explains an invalid encoding',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const [share, errors] = [new SharePage(conclave), new ErrorPage(conclave)];
    const getText = (nodes: number): string =>
      `\`\`\`json\n{ "v": 2, "algorithm": "Raft", "nodes": ${nodes}, "name": "É", } // so\n\`\`\``;
    await share.openFile(Buffer.from(`\ufeff${getText(7)}`, 'utf16le'));
    await expect(conclave.nodes).toHaveCount(7);
    await expect.poll(() => conclave.getLinkInUrl()?.document['name']).toBe('É');
    await share.openFile(Buffer.from(getText(3), 'latin1'));
    await expect(errors.alert).toContainText(/not valid UTF-8 \(byte 0xC9\)\..*line 2/s);
    await errors.keepMyWork.click();
    await expect(conclave.nodes).toHaveCount(7);

    const scene = { title: 'One', scenario: { v: 2, algorithm: 'raft', nodes: 5 }, sya: 'x' };
    await share.openFile(
      Buffer.from(`${JSON.stringify({ v: 1, title: 'A lesson', scenes: [scene] })} // end`),
    );
    await expect(conclave.nodes).toHaveCount(5);
    await expect(conclave.notices).toContainText('scenes[0].sya: Unknown key "sya".');
  },
);
