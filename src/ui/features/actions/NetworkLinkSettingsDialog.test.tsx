/** Tests which network link the Network settings dialog applies to. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { initTranslations } from '../../../i18n/initTranslations';
import { narrationTexts } from '../../../narration/narrationTexts';
import { createTestSession } from '../../../drawing/testing/fixtures';
import type { App } from '../../state/context/appContext';
import { AppContext } from '../../state/context/appContext';
import { createRunStores } from '../../state/stores/createRunStores';

it('names both ends of a link whose node IDs contain hyphens', async () => {
  initTranslations(initialPageTexts, narrationTexts);
  const { NetworkLinkSettingsDialog } = await import('./NetworkLinkSettingsDialog');
  const session = await createTestSession({ nodes: [{ id: 'us-east' }, { id: 'eu-west' }] });
  const stores = createRunStores();
  stores.acts.setState({ rulesOf: { of: 'link', from: 'us-east', to: 'eu-west' } });
  // Static rendering reads a store's initial state.
  stores.acts.getInitialState = stores.acts.getState;
  const markup = renderToStaticMarkup(
    <AppContext value={{ session, stores } as unknown as App}>
      <NetworkLinkSettingsDialog />
    </AppContext>,
  );
  expect(markup).toContain('us-east – eu-west, both directions');
});
