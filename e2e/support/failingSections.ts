/** The sections of the page that have an error boundary, and how to make each of them fail. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import type { InjectedRenderError } from './renderErrorInjection';

export const CLUSTER_VIEW_FAULT: InjectedRenderError = { name: 'data-node', value: /^n\d$/ };
/** Crashes the whole page when the details panel opens or closes. */
export const PAGE_FAULT: InjectedRenderError = { name: 'data-panel', value: /open|closed/ };
/** The chunk that the details panel loads. */
export const PANEL_CHUNK = /assets\/InspectorPanels-[\w-]+\.js/;

const matchClassName = (name: string): RegExp => new RegExp(`(^| )${name}( |$)`);
const failOnClass = (name: string): InjectedRenderError => ({
  name: 'class',
  value: matchClassName(name),
});

export interface SectionCase {
  readonly name: string;
  readonly fault: InjectedRenderError;
  /** Opens the UI section under test. Omitted if the section is visible from the start. */
  readonly open?: (conclave: ConclavePage) => Promise<void>;
  /** Finds an element that is visible only when the UI section renders without errors. */
  readonly content: (conclave: ConclavePage) => Locator;
  /** The expected error message. */
  readonly message: RegExp;
}

const createPanelCase = (
  name: 'Overview' | 'Steps' | 'Node' | 'Checks',
  fault: InjectedRenderError,
): SectionCase => ({
  name: `the panel ${name}`,
  fault,
  open: async (conclave) => conclave.openPanel(name),
  content: ({ page }) =>
    page.getByRole('tabpanel', { name }).locator('p, li, h3, [role=combobox]').first(),
  message: /stopped working\. Your run is not affected\./,
});

const createDialogCase = (name: string, fault: InjectedRenderError, key: string): SectionCase => ({
  name: `the dialog ${name}`,
  fault,
  open: async ({ page }) => page.keyboard.press(key),
  content: ({ page }) => page.getByRole('dialog').getByRole('heading', { name, exact: true }),
  message: /^This dialog stopped working/,
});

export const SECTIONS: readonly SectionCase[] = [
  {
    name: 'the top bar',
    fault: failOnClass('top-bar__brand'),
    content: ({ page }) => page.getByRole('heading', { level: 1 }),
    message: /^The top bar stopped working/,
  },
  {
    name: 'the cluster view',
    fault: CLUSTER_VIEW_FAULT,
    content: ({ nodes }) => nodes.first(),
    message: /^The cluster view stopped working/,
  },
  {
    name: 'the legend',
    fault: failOnClass('legend'),
    content: ({ page }) => page.getByRole('list', { name: 'Legend', exact: true }),
    message: /^The legend stopped working/,
  },
  {
    name: 'the caption',
    fault: { name: 'data-caption', value: /.*/ },
    content: ({ page }) => page.locator('[data-caption]'),
    message: /^The caption stopped working/,
  },
  {
    name: 'the fault buttons',
    fault: failOnClass('faults'),
    content: (conclave) => conclave.button('Crash leader'),
    message: /^The fault toolbar stopped working/,
  },
  {
    name: 'the suggestion',
    fault: failOnClass('next'),
    content: ({ page }) => page.locator('.caption-row:has(.next)'),
    message: /^The suggestion button stopped working/,
  },
  {
    name: 'the leader bar',
    fault: failOnClass('strip__base'),
    content: ({ leaderBar }) => leaderBar,
    message: /^The leader bar stopped working/,
  },
  {
    name: 'the playback toolbar',
    fault: failOnClass('transport__pace'),
    content: ({ speed }) => speed,
    message: /^The playback toolbar stopped working/,
  },
  createPanelCase('Overview', { name: 'class', value: /^overview/ }),
  createPanelCase('Steps', { name: 'class', value: /^step-card/ }),
  createPanelCase('Node', { name: 'class', value: /^node__/ }),
  createPanelCase('Checks', { name: 'class', value: /^checks/ }),
  {
    name: 'the tabs of the details panel',
    fault: failOnClass('tabs'),
    open: async (conclave) => conclave.button('Details').click(),
    content: ({ page }) => page.getByRole('tablist', { name: 'Details' }),
    message: /^The panel stopped working/,
  },
  createDialogCase('Shortcuts', failOnClass('keys'), '?'),
  createDialogCase('Search', failOnClass('palette'), 'ControlOrMeta+k'),
  createDialogCase('Share this run', { name: 'class', value: /^share/ }, 's'),
  {
    name: 'the toolbar of a node',
    fault: { name: 'role', value: /^toolbar$/ },
    open: async (conclave) => {
      const { x, y } = await conclave.getNodeCenter('n2');
      await conclave.page.mouse.click(x, y);
    },
    content: (conclave) => conclave.toolbar('n2'),
    message: /^This menu stopped working/,
  },
  {
    name: 'the menu of a node',
    fault: { name: 'role', value: /^menu$/ },
    open: async ({ page }) => {
      await page.keyboard.press('2');
      await page.keyboard.press('m');
    },
    content: ({ page }) => page.getByRole('menu'),
    message: /^This menu stopped working/,
  },
  {
    name: 'the presentation toolbar',
    fault: failOnClass('present-bar'),
    open: async ({ page }) => page.keyboard.press('f'),
    content: ({ page }) => page.getByRole('toolbar', { name: 'Presentation mode' }),
    message: /^The presentation toolbar stopped working/,
  },
];
