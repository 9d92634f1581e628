/** Paper or night: follows the system until a person chooses; the choice is remembered. */
import { useSyncExternalStore } from 'react';
import type { Theme } from '../stores/pageStore';
import { pageStore } from '../stores/pageStore';
import { textScale } from '../../lib/pageWidth';
import { recall, remember } from '../../lib/storage';

const dark = (): MediaQueryList => window.matchMedia('(prefers-color-scheme: dark)');

/** Which of the two is shown. */
export function shownTheme(theme: Theme, systemIsDark: boolean): 'paper' | 'night' {
  if (theme === 'system') return systemIsDark ? 'night' : 'paper';
  return theme;
}

/** True while the system asks for dark pages. */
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

/** Tells the style sheets how large a person has set text. */
function tellTextScale(): void {
  document.documentElement.style.setProperty('--text-scale', String(textScale(0)));
}

/** Keeps the page in the colours that its store and the system ask for. */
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

/** Shows the remembered theme, and remembers what is chosen. */
export function startTheme(): void {
  const remembered = recall('theme');
  if (remembered === 'paper' || remembered === 'night') pageStore.setState({ theme: remembered });
  showTheme();
  pageStore.subscribe(({ theme }, before) => {
    if (theme !== before.theme) remember('theme', theme);
  });
}

/** True if the person asked for less motion. */
export function wantsStillness(): boolean {
  return window.matchMedia('(prefers-reduced-motion: reduce)').matches;
}
