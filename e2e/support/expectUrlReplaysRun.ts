/**
 * Checks that the page's URL reproduces the run. A second page must open at the same event with the
 * same hash and node labels, and both pages must then match a simulation in Node.js. Each read
 * waits for the expected event, because key presses are handled asynchronously.
 */
import type { Page } from 'playwright/test';
import { loadAlgorithm } from '../../src/algorithms/registry';
import { Kernel } from '../../src/engine/kernel';
import { buildRunSpec } from '../../src/scenario/buildRunSpec';
import type { ShareLinkContent } from '../../src/scenario/types';
import { validateDecodedLink } from '../../src/scenario/links/shareLink';
import { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

/** The number of events that both pages step forward after the last action. */
const EXTRA_EVENTS = 6;

interface RunPosition {
  readonly event: number;
  readonly hash: string;
  readonly us: number;
}

/**
 * Simulates the run in Node.js and returns the event number and trace hash at each of the given
 * event counts. The counts must be ascending.
 */
async function computePositionsInNode(
  { scenario }: ShareLinkContent,
  events: readonly number[],
): Promise<readonly RunPosition[]> {
  const algorithm = await loadAlgorithm(scenario.algorithm);
  if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
  const kernel = new Kernel(buildRunSpec(scenario, algorithm));
  return events.map((event) => {
    while (kernel.events < event && kernel.step());
    expect(kernel.events).toBe(event);
    return { event, hash: kernel.hash(), us: kernel.us };
  });
}

/** Steps forward and waits until the page reaches the position computed in Node. */
async function stepAndExpectPosition(
  conclave: ConclavePage,
  { event, hash, us }: RunPosition,
): Promise<void> {
  await conclave.logo.click();
  for (let step = 0; step < EXTRA_EVENTS; step += 1) await conclave.page.keyboard.press('.');
  await expect
    .poll(() => conclave.getLinkInUrl()?.at, { message: 'the same future as in Node' })
    .toEqual({ event, hash });
  await conclave.expectMs(us);
}

/**
 * Waits until the URL contains these commands, then opens it in a new page and compares the two.
 * The run must be paused.
 */
export async function expectUrlReplaysRun(
  conclave: ConclavePage,
  commands: readonly Readonly<Record<string, unknown>>[],
): Promise<void> {
  await expect
    .poll(() => conclave.getUserCommands(), { message: 'the URL contains the actions' })
    .toMatchObject([...commands]);
  await expect.poll(() => conclave.getUserCommands().length).toBe(commands.length);
  const position = await conclave.waitForUrlPosition();
  const [nodeLabels, ms] = [await conclave.getNodeLabels(), await conclave.ms()];
  const { hash: fragment } = new URL(conclave.page.url());
  const decoded = conclave.getLinkInUrl();
  const algorithm = decoded === null ? null : await loadAlgorithm(decoded.algorithm);
  if (decoded === null || algorithm === null) throw new Error('the URL contains no run');
  const content = validateDecodedLink(decoded, algorithm);
  if (!content.ok) throw new Error(JSON.stringify(content.problems));
  const [here, later] = await computePositionsInNode(content.value, [
    position.event,
    position.event + EXTRA_EVENTS,
  ]);
  if (here === undefined || later === undefined) throw new Error('unreachable');
  expect(here.hash, 'the same hash in Node').toBe(position.hash);

  const other: Page = await conclave.page.context().newPage();
  const recipient = new ConclavePage(other);
  await recipient.open(fragment);
  await expect(recipient.notices).toContainText(`up to event ${position.event}.`);
  await expect
    .poll(() => recipient.getNodeLabels(), { message: 'the same words' })
    .toEqual(nodeLabels);
  await expect.poll(() => recipient.ms()).toBe(ms);
  await recipient.page.keyboard.press('End');
  await expect
    .poll(() => recipient.getNodeLabels(), { message: 'the same words at the end' })
    .toEqual(nodeLabels);
  await stepAndExpectPosition(recipient, later);
  await conclave.page.bringToFront();
  await stepAndExpectPosition(conclave, later);
  await expect
    .poll(async () => areEqual(await conclave.getNodeLabels(), await recipient.getNodeLabels()), {
      message: 'the same words later',
    })
    .toBe(true);
  await other.close();
}

function areEqual(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((label, index) => label === other[index]);
}
