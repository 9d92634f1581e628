/**
 * The light (`paper`) or dark (`night`) theme. It follows the system setting until the user chooses
 * one, and the choice is saved.
 */
import { useSyncExternalStore } from 'react';
import type { Theme } from '../stores/pageStore';
import { pageStore } from '../stores/pageStore';
import { textScale } from '../../lib/pageWidth';
import { recall, remember } from '../../lib/storage';

const dark = (): MediaQueryList => window.matchMedia('(prefers-color-scheme: dark)');

export function shownTheme(theme: Theme, systemIsDark: boolean): 'paper' | 'night' {
  if (theme === 'system') return systemIsDark ? 'night' : 'paper';
  return theme;
}

export function useDarkSystem(): boolean {
  return useSyncExternalStore(
    (callback) => {
      const query = dark();
      query.addEventListener('change', callback);
      return () => query.removeEventListener('change', callback);
    },
    () => dark().matches,
  );
}

/** Exposes the user's text size to CSS as `--text-scale`. */
function tellTextScale(): void {
  document.documentElement.style.setProperty('--text-scale', String(textScale(0)));
}

/** Keeps the document's theme in sync with the page store and the system setting. */
export function showTheme(): void {
  tellTextScale();
  window.addEventListener('resize', tellTextScale);
  const apply = (): void => {
    const shown = shownTheme(pageStore.getState().theme, dark().matches);
    document.documentElement.dataset['theme'] = shown;
  };
  apply();
  dark().addEventListener('change', apply);
  pageStore.subscribe(apply);
}

/** Applies the saved theme and saves later changes. */
export function startTheme(): void {
  const remembered = recall('theme');
  if (remembered === 'paper' || remembered === 'night') pageStore.setState({ theme: remembered });
  showTheme();
  pageStore.subscribe(({ theme }, before) => {
    if (theme !== before.theme) remember('theme', theme);
  });
}

export function wantsStillness(): boolean {
  return window.matchMedia('(prefers-reduced-motion: reduce)').matches;
}
