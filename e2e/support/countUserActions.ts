/**
 * Counts user actions: every click, and every key press other than typing and Tab. Events are
 * counted in the page, so no pointer or keyboard input from a test is missed.
 */
import type { Page } from 'playwright/test';

/** Starts counting, across reloads. Returns a function that reads the count. */
export async function countUserActions(page: Page): Promise<() => Promise<number>> {
  let actions = 0;
  await page.exposeFunction('tellAction', () => {
    actions++;
  });
  await page.addInitScript(watchActions);
  return async () => {
    // A round trip to the page ensures that earlier actions have been counted.
    await page.evaluate(() => undefined);
    return actions;
  };
}

/** Runs in the page. Listens for the clicks and key presses that count as user actions. */
function watchActions(): void {
  const report = (window as unknown as { readonly tellAction: () => void }).tellAction;
  const modifiers = ['Shift', 'Control', 'Alt', 'Meta'];
  const isTyped = ({ key, target, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean => {
    const isText =
      target instanceof HTMLTextAreaElement ||
      (target instanceof HTMLInputElement && /^(text|search)$/.test(target.type));
    const isLetter = key.length === 1 || key === 'Backspace';
    return isText && isLetter && !ctrlKey && !altKey && !metaKey;
  };
  const listen = { capture: true };
  window.addEventListener('pointerdown', report, listen);
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Tab' && !modifiers.includes(event.key) && !isTyped(event)) report();
    },
    listen,
  );
  // Also count scripted clicks and dropdown selections.
  window.addEventListener(
    'click',
    (event) => {
      if (!event.isTrusted) report();
    },
    listen,
  );
  window.addEventListener(
    'change',
    ({ target }) => {
      if (target instanceof HTMLSelectElement) report();
    },
    listen,
  );
}
