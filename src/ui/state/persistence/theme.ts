/**
 * The light (`paper`) or dark (`night`) theme. It follows the system setting until the user chooses
 * one, and the choice is saved.
 */
import { useSyncExternalStore } from 'react';
import type { Theme } from '../stores/globalUiStore';
import { pageStore } from '../stores/globalUiStore';
import { getTextScale } from '../../lib/pageWidth';
import { createStoredText } from '../../lib/storedStore';

const getDarkModeQuery = (): MediaQueryList => window.matchMedia('(prefers-color-scheme: dark)');

export function resolveTheme(theme: Theme, systemIsDark: boolean): 'paper' | 'night' {
  if (theme === 'system') return systemIsDark ? 'night' : 'paper';
  return theme;
}

export function usePrefersDarkMode(): boolean {
  return useSyncExternalStore(
    (callback) => {
      const query = getDarkModeQuery();
      query.addEventListener('change', callback);
      return () => query.removeEventListener('change', callback);
    },
    () => getDarkModeQuery().matches,
  );
}

/** Exposes the user's text size to CSS as `--text-scale`. */
function updateTextScaleProperty(): void {
  document.documentElement.style.setProperty('--text-scale', String(getTextScale(0)));
}

/** Keeps the document's theme in sync with the page store and the system setting. */
export function applyTheme(): void {
  updateTextScaleProperty();
  window.addEventListener('resize', updateTextScaleProperty);
  const apply = (): void => {
    const shown = resolveTheme(pageStore.getState().theme, getDarkModeQuery().matches);
    document.documentElement.dataset['theme'] = shown;
  };
  apply();
  getDarkModeQuery().addEventListener('change', apply);
  pageStore.subscribe(apply);
}

/** Applies the saved theme and saves later changes. */
export function initTheme(): void {
  const stored = createStoredText('theme', 'browser');
  const saved = stored.read();
  if (saved === 'paper' || saved === 'night') pageStore.setState({ theme: saved });
  applyTheme();
  pageStore.subscribe(({ theme }, before) => {
    if (theme !== before.theme) stored.save(theme);
  });
}
