/** Runs a menu choice: issues a command, changes the view, or opens another menu or a dialog. */
import type { Subject } from '../stores/actStore';
import { closeActs, openActs } from '../stores/actStore';
import { pageStore } from '../stores/pageStore';
import { selectNode } from '../stores/selectionStore';
import type { App } from '../context/app';
import { putBack, startMove } from './moveGestures';
import type { Stores } from '../stores/stores';
import type { Choice } from './act';

export function take(app: App, choice: Choice, byKey: boolean): void {
  const { controls } = app;
  if ('deed' in choice) {
    closeActs(app.stores.acts);
    // After holding events, the user will want to choose the next one, so pause and open that
    // panel.
    if (choice.deed.do === 'hold') controls.pause();
    controls.act(choice.deed);
    if (choice.deed.do === 'hold') app.stores.view.setState({ panel: 'choosing' });
  } else if ('views' in choice) {
    closeActs(app.stores.acts);
    if (choice.views.do === 'move') startMove(app, choice.views.node);
    else putBack(app, choice.views.node);
  } else if ('sheet' in choice) {
    closeActs(app.stores.acts);
    pageStore.setState({ dialog: choice.sheet });
  } else if ('opens' in choice) {
    openActs(app.stores.acts, choice.opens, byKey);
  } else {
    openRules(app.stores, choice.rulesOf);
  }
}

/** Opens the Network settings dialog for one link or for all links. */
export function openRules(stores: Stores, subject: Subject): void {
  closeActs(stores.acts);
  selectNode(stores.selection, null);
  stores.acts.setState({ rulesOf: subject });
  pageStore.setState({ dialog: 'rules' });
}
