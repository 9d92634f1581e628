/**
 * The error screen for a failure during startup. It uses plain DOM calls, because React may be what
 * failed. It shows a link to the last run so that the user can save it before retrying.
 */
import i18next from 'i18next';
import { readStoredWork } from '../router/storedWork';

export function showStartupError(error: unknown): void {
  const screen = document.createElement('section');
  screen.className = 'trouble';
  screen.setAttribute('role', 'alert');
  const appendElement = (tag: string, text: string): HTMLElement => {
    const element = document.createElement(tag);
    element.textContent = text;
    screen.append(element);
    return element;
  };
  const appendButton = (text: string, onClick: () => void): void => {
    const element = appendElement('button', text);
    element.className = 'button button--outlined';
    element.addEventListener('click', onClick);
  };
  appendElement('h1', i18next.t('crash.title'));
  appendElement('p', error instanceof Error ? error.message : String(error));
  const savedFragment = window.location.hash.length > 1 ? window.location.hash : readStoredWork();
  if (savedFragment !== null) {
    appendElement('p', i18next.t('crash.boot'));
    appendElement('code', new URL(savedFragment, window.location.href).href);
  }
  appendButton(i18next.t('crash.reload'), () => window.location.reload());
  appendButton(i18next.t('crash.reset'), () => window.location.assign(window.location.pathname));
  document.getElementById('root')?.replaceChildren(screen);
}
