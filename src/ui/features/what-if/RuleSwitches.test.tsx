/** Tests which runs are offered switches. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { createStore } from 'zustand';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { whatIfTexts } from '../../../i18n/en/simulate/whatIf';
import { initTranslations, registerUiTranslations } from '../../../i18n/initTranslations';
import { narrationTexts } from '../../../narration/narrationTexts';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { App } from '../../state/context/appContext';
import { AppContext } from '../../state/context/appContext';
import { createRunStores } from '../../state/stores/createRunStores';
import { runGuide } from '../../state/guides/runGuide';
import { RuleSwitches } from './RuleSwitches';

initTranslations(initialPageTexts, narrationTexts);
registerUiTranslations(whatIfTexts);

it.each([
  [0, true],
  [2, false],
])('with %i clients, loads Chubby’s switches: %s', async (clients, hasSwitches) => {
  const session = await openScenarioDocument({
    algorithm: 'chubby',
    nodes: 5,
    params: { clients },
  });
  const app = {
    session,
    stores: createRunStores(),
    mode: createStore(() => ({})),
    guide: createStore(() => runGuide),
  };
  const markup = renderToStaticMarkup(
    <AppContext value={app as unknown as App}>
      <RuleSwitches onSwitch={() => {}} onSearch={() => {}} />
    </AppContext>,
  );
  expect(markup.includes(whatIfTexts['whatIf.loading'])).toBe(hasSwitches);
});
