/**
 * Helpers that open the page in a given state and name its screenshot file. Shared by the
 * screenshot matrix and the docs images.
 */
import type { Page } from 'playwright/test';
import { expect } from '../support/fixtures';
import { ConclavePage } from '../support/conclavePage';
import type { ClusterState } from '../support/clusterStates';
import type { RunMoment } from '../support/runMoments';
import { findStateIfReachable, findStateMoment } from '../support/clusterStates';
import { algorithmRegistry } from '../../src/algorithms/registry';

export const SCREENSHOT_FOLDER = 'shots';

/** Every algorithm, in its default variant. */
export const ALGORITHMS: readonly string[] = algorithmRegistry.map(({ id }) => id);
export const STATES = ['rest', 'election', 'partitioned', 'two-leaders'] as const;
export const NODE_COUNTS = [5, 9, 25] as const;
export const THEMES = ['paper', 'night'] as const;
export const VIEWPORTS = [
  { width: 1280, height: 800 },
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
] as const;

export type Viewport = (typeof VIEWPORTS)[number];
export type Theme = (typeof THEMES)[number];

export function formatViewport({ width, height }: Viewport): string {
  return `${width}x${height}`;
}

export function getScreenshotPath(
  algorithm: string,
  state: ClusterState,
  nodes: number,
  size: Viewport,
  theme: Theme,
): string {
  return `${SCREENSHOT_FOLDER}/${algorithm}/${state}-${nodes}-${formatViewport(size)}-${theme}.png`;
}

/** Opens the page paused at the given moment and closes its notification. */
export async function showMoment(page: Page, { fragment, us }: RunMoment): Promise<void> {
  const conclave = new ConclavePage(page);
  await conclave.openWithFullLoad(fragment);
  await conclave.expectMs(us);
  await expect(conclave.notices).toContainText('reproduced exactly');
  await conclave.notices.getByRole('button', { name: 'Close' }).click();
  await expect(conclave.notices).toBeEmpty();
  await page.evaluate(() => document.fonts.ready);
}

export async function showState(
  page: Page,
  algorithm: string,
  state: ClusterState,
  nodes: number,
): Promise<void> {
  await showMoment(page, await findStateMoment(state, algorithm, nodes));
}

/**
 * Returns false if the algorithm never reaches the state. For example, not every algorithm can have
 * two leaders.
 */
export async function showStateIfReachable(
  page: Page,
  algorithm: string,
  state: ClusterState,
  nodes: number,
): Promise<boolean> {
  const moment = await findStateIfReachable(state, algorithm, nodes);
  if (moment !== null) await showMoment(page, moment);
  return moment !== null;
}

export async function emulateTheme(page: Page, theme: Theme): Promise<void> {
  await page.emulateMedia({
    colorScheme: theme === 'night' ? 'dark' : 'light',
    reducedMotion: 'reduce',
  });
}
