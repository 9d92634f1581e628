/**
 * Tests that every variant of every algorithm can be chosen in the form, starts, and has a complete form.
 *
 * @module-tag full
 */
import { textContent } from 'domutils';
import { parseDocument } from 'htmlparser2';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, it, vi } from 'vitest';
import { algorithmRegistry, loadAlgorithm } from '../../../algorithms/registry';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { Scenario } from '../../../scenario/types';
import { buildStageScene, createStageSceneCache } from '../../../drawing/buildScene';
import { createTestViewOptions } from '../../../drawing/testing/fixtures';
import '../layout/DialogHost';
import { initPageTranslations } from '../startup/i18nSetup';
import { installFakeSite, openTab } from '../testing/appInFakeBrowser';
import { AppContext } from '../../state/context/appContext';
import { SettingsDialog } from '../../features/settings/SettingsDialog';
import * as settingsForm from '../../features/settings/useSettingsForm';

installFakeSite({});
afterEach(() => void vi.restoreAllMocks());

interface Choice {
  readonly options: settingsForm.SettingsOptions;
  readonly variant: string;
}

/** Static rendering applies only the updates that a component makes while it renders. */
function ScenarioAfterChoice({ options, variant }: Choice): string {
  const form = settingsForm.useSettingsForm(options);
  if (form.state.variant !== variant) form.selectVariant(variant);
  return JSON.stringify(form.plan.restarted);
}

it.each(algorithmRegistry)('$name', async ({ id }) => {
  initPageTranslations(narrationTexts);
  const { app } = await openTab();
  const options = { baseAlgorithm: (await loadAlgorithm(id))!, workloads: [] };
  // The options load in an effect, which static rendering skips.
  vi.spyOn(settingsForm, 'useSettingsOptions').mockReturnValue(options);
  const render = (content: ReactNode): string => {
    const { document } = window;
    // React Aria would take the fake document for a real one.
    vi.stubGlobal('document', undefined);
    const markup = renderToStaticMarkup(<AppContext value={app}>{content}</AppContext>);
    vi.stubGlobal('document', document);
    return textContent(parseDocument(markup.replaceAll('<', ' <')));
  };
  const start = async (scenario: Scenario): Promise<void> => {
    await app.runAccess.openScenario(scenario, 'firstLeader');
    expect(app.session.scenario).toEqual(scenario);
    const picture = buildStageScene(app.session, createTestViewOptions(), createStageSceneCache());
    expect(picture.nodes).not.toEqual([]);
    const text = render(<SettingsDialog />);
    expect(text).toContain('No changes yet.');
    expect(text).not.toMatch(/\b(param|variant)\.\w|undefined|NaN/);
  };

  await start({ v: 2, algorithm: id, nodes: 5 });
  for (const variant of options.baseAlgorithm.variantNames.slice(1)) {
    const scenario = JSON.parse(
      render(<ScenarioAfterChoice options={options} variant={variant} />),
    ) as Scenario;
    expect(scenario.params).toEqual({ variant });
    await start(scenario);
  }
});
