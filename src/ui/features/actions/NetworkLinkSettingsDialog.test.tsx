/** Tests which network link the Network settings dialog applies to, and the unit of its delays. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, onTestFinished } from 'vitest';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { applyTimeUnit, initTranslations } from '../../../i18n/initTranslations';
import { narrationTexts } from '../../../narration/narrationTexts';
import { createTestSession } from '../../../drawing/testing/fixtures';
import type { App } from '../../state/context/appContext';
import { AppContext } from '../../state/context/appContext';
import { createRunStores } from '../../state/stores/createRunStores';

async function renderDialog(): Promise<string> {
  initTranslations(initialPageTexts, narrationTexts);
  const { NetworkLinkSettingsDialog } = await import('./NetworkLinkSettingsDialog');
  const session = await createTestSession({ nodes: [{ id: 'us-east' }, { id: 'eu-west' }] });
  const stores = createRunStores();
  stores.acts.setState({ rulesOf: { of: 'link', from: 'us-east', to: 'eu-west' } });
  // Static rendering reads a store's initial state.
  stores.acts.getInitialState = stores.acts.getState;
  return renderToStaticMarkup(
    <AppContext value={{ session, stores } as unknown as App}>
      <NetworkLinkSettingsDialog />
    </AppContext>,
  );
}

it('names both ends of a link whose node IDs contain hyphens', async () => {
  expect(await renderDialog()).toContain('us-east – eu-west, both directions');
});

it('tells a screen reader the time unit of the run', async () => {
  const scenario = { v: 2, algorithm: 'raft', nodes: 2 } as const;
  applyTimeUnit({ ...scenario, timing: 'textbook', network: { delayMs: 2 } });
  onTestFinished(() => applyTimeUnit(scenario));
  expect(await renderDialog()).toMatch(/Minimum delay in rounds.*Maximum delay in rounds/);
});
