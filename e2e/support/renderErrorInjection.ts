/**
 * Makes one section of the page fail by throwing whenever a given attribute is set. It needs no
 * support in the product code.
 */
import type { Page } from 'playwright/test';

/**
 * Describes an error to inject: setting the DOM attribute `name` to a string that matches `value`
 * will throw.
 */
export interface InjectedRenderError {
  readonly name: string;
  readonly value: RegExp;
}

/** Matches the errors that these tests cause on purpose. */
export const INJECTED_ERROR_PATTERN =
  /injected by a test|error occurred in|404|Failed to load resource|Failed to fetch dynamically/;

interface Window {
  broken: { readonly name: string; readonly value: RegExp } | null;
}

/** Installs the hook that throws injected render errors. Call before opening the page. */
export async function installErrorInjection(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const here = window as unknown as Window;
    here.broken = null;
    const set = Element.prototype.setAttribute;
    Element.prototype.setAttribute = function (name: string, value: string): void {
      const { broken } = here;
      if (broken !== null && broken.name === name && broken.value.test(String(value))) {
        throw new Error('injected by a test');
      }
      set.call(this, name, value);
    };
  });
}

export async function injectRenderError(page: Page, fault: InjectedRenderError): Promise<void> {
  await page.evaluate(({ name, value }) => {
    (window as unknown as Window).broken = { name, value };
  }, fault);
}

/**
 * Injects an error into a section that renders during page load. Call after
 * `installErrorInjection`.
 */
export async function injectRenderErrorOnLoad(
  page: Page,
  { name, value }: InjectedRenderError,
): Promise<void> {
  await page.addInitScript(
    ([attributeName, source]) => {
      (window as unknown as Window).broken = {
        name: attributeName ?? '',
        value: new RegExp(source ?? ''),
      };
    },
    [name, value.source],
  );
}

export async function clearRenderError(page: Page): Promise<void> {
  await page.evaluate(() => {
    (window as unknown as Window).broken = null;
  });
}
