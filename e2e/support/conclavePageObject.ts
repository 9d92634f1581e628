/**
 * The page object for the app. It finds elements by role and accessible name, and reads the run's
 * state only from the page and the URL.
 */
import type { Locator, Page } from 'playwright/test';
import type { DecodedShareLink } from '../../src/scenario/links/shareLink';
import { decodeShareLink } from '../../src/scenario/links/shareLink';
import type { Point } from './geometry';
import { getBox, getCenter } from './geometry';
import { parseFirstDisplayedTimeMs, DISPLAYED_TIME_PATTERN } from './parseDisplayedTime';
import { expect } from './playwrightFixtures';

const LEADER_LABEL = /is the leader/;

/** The menus, each with the items that tests use. On narrow screens, More options has most of them as submenus. */
const MENU_ITEMS: Readonly<Record<string, readonly string[]>> = {
  Analyze: ['Compare', 'Experiments', 'Try to break it', 'Breakpoints and loop', 'Worked solution'],
  'More faults': ['Actions for all links', 'Hold messages'],
  Speed: ['Playback'],
  Playback: [
    'Skip to the next leader',
    'Go to an event or time',
    'Previous fault or leader',
    'Next fault or leader',
    'Previous event',
    'Next event',
  ],
  'Theme and messages': [
    'Light mode',
    'Dark mode',
    'Match the system',
    'De-emphasize heartbeats',
    'Label every message',
  ],
  Help: [
    'Start or continue the course',
    'Manual',
    'Glossary',
    'Legend',
    'Shortcuts',
    'About Conclave',
  ],
};

export type PageName = 'Simulate' | 'Learn' | 'Code' | 'Teach';

export class ConclavePage {
  /** The cluster view, which contains one button per node. */
  readonly stage: Locator;
  readonly nodes: Locator;
  /** The nodes that are shown as established leaders. */
  readonly leaders: Locator;
  /** The list of node states that is provided for screen readers. */
  readonly nodeStates: Locator;
  /** The bar that shows who was leader over time. It is also the seek slider. */
  readonly leaderBar: Locator;
  /** The caption's live region, which screen readers announce. */
  readonly caption: Locator;
  readonly clock: Locator;
  /** The event counter next to the clock. */
  readonly events: Locator;
  /** The button that opens the Speed menu. Its accessible name includes the current speed. */
  readonly speed: Locator;
  readonly details: Locator;
  /** The scenario's description in the Overview. */
  readonly about: Locator;
  readonly notices: Locator;
  readonly dialog: Locator;
  /** The page's heading, which shows the scenario's name. */
  readonly title: Locator;
  readonly logo: Locator;
  readonly alerts: Locator;
  readonly undo: Locator;
  readonly redo: Locator;
  readonly moreOptions: Locator;

  constructor(readonly page: Page) {
    this.stage = page.getByRole('group', { name: 'Cluster view' });
    this.nodes = this.stage.getByRole('button');
    this.leaders = this.stage.getByRole('button', { name: LEADER_LABEL });
    this.nodeStates = page.getByRole('list', { name: 'Node states' });
    this.leaderBar = page.getByRole('slider', { name: 'Leader bar' });
    this.caption = page.getByRole('status', { name: 'Caption' });
    this.clock = page.getByText('Simulated time', { exact: true }).locator('xpath=..');
    this.events = this.clock.locator('xpath=..').getByText(/^event /);
    this.speed = page.getByRole('button', { name: /^Speed: / });
    this.details = page.getByRole('complementary', { name: 'Details' });
    this.about = this.details.getByRole('group').filter({ hasText: 'About this scenario' });
    this.notices = page.getByRole('log', { name: 'Notifications' });
    this.dialog = page.getByRole('dialog');
    this.logo = page.locator('.top-bar__brand');
    this.title = page.getByRole('heading', { level: 1 });
    this.alerts = page.getByRole('alert');
    this.undo = this.button('Undo').first();
    this.redo = this.button('Redo');
    this.moreOptions = this.button('More options');
  }

  /** Opens the page with an optional URL fragment, and waits until the cluster is drawn. */
  async open(fragment = ''): Promise<void> {
    await this.page.goto(`./${fragment}`);
    await expect(this.nodes.first()).toBeVisible();
  }

  /**
   * Opens the URL with a full page load, even if only its fragment differs from the current URL.
   */
  async openWithFullLoad(fragment = ''): Promise<void> {
    await this.page.goto('about:blank');
    await this.open(fragment);
  }

  /** Loads the page again from its URL alone, as the recipient of a share link would. */
  async reopenFromUrl(): Promise<void> {
    await this.openWithFullLoad(new URL(this.page.url()).hash);
  }

  /** Finds a button by its exact name. */
  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** Shows a tab of the details panel, opening the panel first if it is closed. */
  async openPanel(name: 'Overview' | 'Steps' | 'Node' | 'Checks'): Promise<void> {
    if (!(await this.details.isVisible())) await this.openDetails();
    await this.details.getByRole('tab', { name }).click();
  }

  async closeDialog(): Promise<void> {
    await this.dialog.getByRole('button', { name: 'Close' }).click();
    await expect(this.dialog).toHaveCount(0);
  }

  /** Opens the details panel at the tab that it showed last. */
  async openDetails(): Promise<void> {
    await this.button('Details').click();
  }

  /** Closes the details panel. On a wide screen, the panel stays closed after a reload. */
  async closePanel(): Promise<void> {
    await this.button('Close details').click();
    await expect(this.details).toHaveCount(0);
  }

  /** Finds an item of an open menu by its exact name. */
  menuItem(name: string): Locator {
    const options = { name, exact: true };
    return this.page
      .getByRole('menuitem', options)
      .or(this.page.getByRole('menuitemradio', options));
  }

  /** Returns the button with this name, or else opens the menus that lead to the item and returns that. */
  async revealMenuItem(name: string): Promise<Locator> {
    await expect(this.moreOptions.or(this.button('Help')).first()).toBeVisible();
    const parent = Object.keys(MENU_ITEMS).find((one) => MENU_ITEMS[one]?.includes(name));
    const button = name === 'Speed' ? this.speed : this.button(name).first();
    if (parent === undefined && (await button.isVisible())) return button;
    await (parent === undefined ? this.moreOptions.click() : this.chooseFromMenu(parent));
    return this.menuItem(name);
  }

  /** Presses a button of the page, or the menu item that replaces it. */
  async chooseFromMenu(name: string): Promise<void> {
    await (await this.revealMenuItem(name)).click();
  }

  pageLink(name: PageName): Locator {
    return this.page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name });
  }

  async goToPage(name: PageName): Promise<void> {
    await this.pageLink(name).click();
    await this.expectPage(name);
  }

  async expectPage(name: PageName): Promise<void> {
    await expect(this.pageLink(name)).toHaveAttribute('aria-current', 'page');
  }

  async openDialogTab(name: string): Promise<void> {
    await this.dialog.getByRole('tab', { name }).click();
    await expect(this.dialog.getByRole('tabpanel', { name })).toBeVisible();
  }

  /** Opens the settings and returns the Seed field. */
  async openSeedField(): Promise<Locator> {
    await this.chooseFromMenu('Settings');
    await this.openDialogTab('Cluster');
    return this.dialog.getByRole('textbox', { name: 'Seed' });
  }

  /** Waits until the run in the URL has this seed. */
  async expectSeed(seed: unknown): Promise<void> {
    await expect.poll(() => this.getLinkInUrl()?.document['seed']).toBe(seed);
  }

  node(id: string): Locator {
    return this.stage.getByRole('button', { name: new RegExp(`^${id}:`) });
  }

  leadersOtherThan(id: string): Locator {
    return this.leaders.and(this.stage.getByRole('button', { name: new RegExp(`^(?!${id}:)`) }));
  }

  toolbar(id: string): Locator {
    return this.page.getByRole('toolbar', { name: `Actions for ${id}` });
  }

  async expectSelected(id: string): Promise<void> {
    await expect(this.node(id)).toHaveAttribute('aria-pressed', 'true');
  }

  async expectCrashed(id: string, isCrashed = true): Promise<void> {
    const node = expect(this.node(id));
    await (isCrashed ? node : node.not).toHaveAccessibleName(`${id}: crashed`);
  }

  /** Waits for exactly one leader and returns its ID. */
  async leader(): Promise<string> {
    await expect(this.leaders).toHaveCount(1);
    return parseNodeIdFromAriaLabel(await this.leaders.getAttribute('aria-label'));
  }

  /**
   * Waits until no leader is shown. Waiting is needed because a key press returns before the page
   * has handled it.
   */
  async expectNoLeader(): Promise<void> {
    await expect(this.leaders).toHaveCount(0);
  }

  /**
   * Waits until this node is the only leader. The previous run's leader may still be shown at
   * first. The wait can include loading Python and playing a whole election.
   */
  async expectLeader(id: string): Promise<void> {
    await expect
      .poll(async () => {
        const names = await this.leaders.evaluateAll((all) =>
          all.map((node) => node.getAttribute('aria-label') ?? ''),
        );
        return names.map((name) => parseNodeIdFromAriaLabel(name)).join(' ');
      })
      .toBe(id);
  }

  /** Returns each node's accessible name, such as `n1: follower, term 1, follows n3`. */
  async getNodeLabels(): Promise<readonly string[]> {
    return this.nodes.evaluateAll((all) =>
      all.map((node) => node.getAttribute('aria-label') ?? ''),
    );
  }

  async expectPlaying(playing: boolean): Promise<void> {
    await expect(this.button(playing ? 'Pause' : 'Play')).toBeVisible();
  }

  async play(): Promise<void> {
    await this.button('Play').click();
  }

  /** Pauses playback, unless it is already paused. */
  async pause(): Promise<void> {
    const pause = this.button('Pause');
    if (await pause.isVisible()) await pause.click();
    await this.expectPlaying(false);
  }

  /** Returns the simulated time shown on the clock. */
  async ms(): Promise<number> {
    // Wait for a time to appear, because the clock is empty when it is first rendered.
    await expect(this.clock).toContainText(DISPLAYED_TIME_PATTERN);
    const text = (await this.clock.textContent()) ?? '';
    const ms = parseFirstDisplayedTimeMs(text);
    if (ms === null) throw new Error(`the clock says ${text}`);
    return ms;
  }

  /** Returns the event count shown next to the clock. */
  async event(): Promise<number> {
    const text = (await this.events.textContent()) ?? '';
    return Number(text.replaceAll(/\D/g, ''));
  }

  /** Waits until the clock shows this time, to within 0.1 ms. */
  async expectMs(us: number): Promise<void> {
    await expect.poll(async () => Math.abs((await this.ms()) - us / 1000)).toBeLessThan(0.1);
  }

  /** Returns all simulation commands that are encoded in the page's URL. */
  getCommands(): readonly Readonly<Record<string, unknown>>[] {
    const commands = this.getLinkInUrl()?.document['commands'];
    return Array.isArray(commands) ? (commands as Readonly<Record<string, unknown>>[]) : [];
  }

  /** Returns only the user's commands, without the scenario's scripted ones. */
  getUserCommands(): readonly Readonly<Record<string, unknown>>[] {
    return this.getCommands().filter(({ origin }) => origin === 'hand');
  }

  /** Decodes the share link in the page's URL. Returns null if the URL has no share link. */
  getLinkInUrl(): DecodedShareLink | null {
    const link = decodeShareLink(new URL(this.page.url()).hash);
    return link.ok ? link.value : null;
  }

  /** Waits until the URL refers to this event. */
  async expectEventInUrl(event: number): Promise<void> {
    await expect.poll(() => this.getLinkInUrl()?.at?.event).toBe(event);
  }

  /** Waits until the URL refers to the event shown on the page, and returns that position. */
  async waitForUrlPosition(): Promise<{ readonly event: number; readonly hash: string }> {
    await expect
      .poll(async () => this.getLinkInUrl()?.at?.event === (await this.event()))
      .toBe(true);
    const position = this.getLinkInUrl()?.at;
    if (position === undefined) throw new Error('the URL lost its position');
    return position;
  }

  /** Returns the node's center in viewport coordinates. */
  async getNodeCenter(id: string): Promise<Point> {
    return getCenter(await getBox(this.node(id).locator('.node-disc')));
  }

  async chooseTheme(theme: 'paper' | 'night'): Promise<void> {
    await this.chooseFromMenu(theme === 'night' ? 'Dark mode' : 'Light mode');
  }
}

/** Extracts `n3` from an accessible name such as `n3: leader, term 1`. */
export function parseNodeIdFromAriaLabel(name: string | null): string {
  const id = name?.split(':')[0];
  if (!id) throw new Error(`no node is called ${name}`);
  return id;
}
