/** Accessibility scans with axe. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from 'playwright/test';
import { expect } from './playwrightFixtures';
import { setSystemTheme } from './screens';

const ALL_RULES = {
  type: 'tag',
  values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
} as const;
/** The themes differ only in their colors, so only these rules can tell them apart. */
const COLOR_RULES = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] } as const;

/** Returns one string per violating element, with the rule and the reason. */
export async function findAxeViolations(
  page: Page,
  { type, values }: typeof ALL_RULES | typeof COLOR_RULES = ALL_RULES,
): Promise<readonly string[]> {
  const isLoaded = await page.evaluate(() => {
    // A color in mid-transition belongs to neither theme.
    for (const one of document.getAnimations()) if (one instanceof CSSTransition) one.finish();
    return 'axe' in window;
  });
  // By default, each scan loads axe again, opens a second page and describes every element that passes.
  const { violations } = await new AxeBuilder({ page, ...(isLoaded && { axeSource: 'undefined' }) })
    .setLegacyMode()
    .options({ runOnly: { type, values: [...values] }, resultTypes: ['violations'] })
    .analyze();
  return violations.flatMap(({ id, impact, nodes }) =>
    nodes.map(({ html, failureSummary }) => `${id} (${impact}): ${html}\n${failureSummary}`),
  );
}

/** Scans the page in both themes. The page must follow the system's theme, and ends up light. */
export async function expectNoAxeViolations(page: Page, where: string): Promise<void> {
  await setSystemTheme(page, 'dark');
  expect.soft(await findAxeViolations(page, COLOR_RULES), `${where}, dark`).toEqual([]);
  await setSystemTheme(page, 'light');
  expect.soft(await findAxeViolations(page), where).toEqual([]);
}
