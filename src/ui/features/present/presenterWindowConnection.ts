/**
 * The audience window's side of the presenter channel: opens the presenter's window, keeps it up to
 * date and executes its requests. Either window can be closed or reloaded, and reconnects by the
 * channel's name.
 */
import { showNotice } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { generateRandomId } from '../../lib/randomId';
import { togglePresentationPanel } from './presentationDetailPanels';
import { presentLessonScene } from './presentationNavigation';
import { runClickerAction } from './runClickerAction';
import { runPresenterFaultAction } from './presenterFaultActions';
import { presentationStore } from './presentationStore';
import { openPopupWindow } from './fullscreen';
import { buildPresenterNotes } from './buildPresenterNotes';
import type { PresenterRequest } from './presenterChannel';
import { NOTES_URL_PARAM, openPresenterChannel, postPresenterMessage } from './presenterChannel';
import { getActiveApp } from '../../state/context/currentMode';

/** Identifies this page's channel once the presenter's window has been opened. */
export interface PresenterConnection {
  readonly id: string;
  /** Unix time at which the presentation started, or null if it has not. */
  readonly startedMs: number | null;
}

let connection: PresenterConnection | null = null;

export const getPresenterConnection = (): PresenterConnection | null => connection;

/** Brings the window to the front if it is already open. */
export function openPresenterWindow(app: App): void {
  const { id } = startBroadcastingNotes(
    app,
    connection ?? { id: generateRandomId(), startedMs: null },
  );
  const { origin, pathname } = window.location;
  const opened = openPopupWindow(
    `${origin}${pathname}?${NOTES_URL_PARAM}=${id}`,
    `conclave-notes-${id}`,
  );
  if (opened === null) showNotice({ key: 'present.blocked', values: {}, tone: 'alert', way: null });
  else opened.focus();
}

/** Broadcasts the notes on every change for the lifetime of the page. */
export function startBroadcastingNotes(
  app: App,
  initial: PresenterConnection,
): PresenterConnection {
  if (connection !== null) return connection;
  connection = initial;
  let { startedMs } = initial;
  let lastSent = '';
  const broadcast = (): void => {
    if (startedMs === null && pageStore.getState().present) {
      startedMs = Date.now();
      connection = { ...initial, startedMs };
    }
    const notes = buildPresenterNotes(getActiveApp(app), startedMs);
    const text = JSON.stringify(notes);
    if (text === lastSent) return;
    lastSent = text;
    postPresenterMessage(channel, { notes });
  };
  const channel = openPresenterChannel(initial.id, (message) => {
    if (!('order' in message)) return;
    if (message.order.do === 'hello') lastSent = '';
    else handleRequest(getActiveApp(app), message.order);
    broadcast();
  });
  for (const { stores } of [app, ...Object.values(app.router.apps)])
    for (const store of [stores.lesson, stores.player, stores.view]) store.subscribe(broadcast);
  for (const store of [presentationStore, pageStore]) store.subscribe(broadcast);
  window.addEventListener('pagehide', () => postPresenterMessage(channel, { gone: true }));
  window.addEventListener('pageshow', () => {
    lastSent = '';
    broadcast();
  });
  broadcast();
  return initial;
}

function handleRequest(app: App, request: Exclude<PresenterRequest, { do: 'hello' }>): void {
  if (request.do === 'click') runClickerAction(app, request.click);
  else if (request.do === 'scene') presentLessonScene(app, request.at);
  else if (request.do === 'act') runPresenterFaultAction(app, request.act);
  else togglePresentationPanel(app.stores, request.look);
}
