/**
 * The error screen for a failure during startup. It uses plain DOM calls, because React may be what
 * failed. It shows a link to the last run so that the user can save it before retrying.
 */
import i18next from 'i18next';
import { recall } from '../lib/storage';

export function showBootFailure(error: unknown): void {
  const screen = document.createElement('section');
  screen.className = 'trouble';
  screen.setAttribute('role', 'alert');
  const put = (tag: string, words: string): HTMLElement => {
    const element = document.createElement(tag);
    element.textContent = words;
    screen.append(element);
    return element;
  };
  const way = (words: string, go: () => void): void => {
    const element = put('button', words);
    element.className = 'button button--outlined';
    element.addEventListener('click', go);
  };
  put('h1', i18next.t('crash.title'));
  put('p', error instanceof Error ? error.message : String(error));
  const work = window.location.hash.length > 1 ? window.location.hash : recall('work');
  if (work !== null) {
    put('p', i18next.t('crash.boot'));
    put('code', new URL(work, window.location.href).href);
  }
  way(i18next.t('crash.reload'), () => window.location.reload());
  way(i18next.t('crash.reset'), () => window.location.assign(window.location.pathname));
  document.getElementById('root')?.replaceChildren(screen);
}
