/** The Settings section that chooses the graph. It is empty if the algorithm leaves no choice. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Algorithm } from '../../../engine/protocol';
import { topologyTexts } from '../../../i18n/en/topology';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { findDefinition } from '../../../scenario/exercise/definitions';
import { formatEdges } from '../../../scenario/exercise/parseEdges';
import { getTopologySpec } from '../../../scenario/getTopologySpec';
import { listTopologyKinds } from '../../../scenario/validation/topologyValidation';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import { exerciseRequestStore } from '../../state/stores/exerciseRequestStore';
import { openDialog } from './RunSetupPickers';
import type { SettingsFormModel } from './useSettingsForm';
import { SettingsSection, SettingsSelect } from './settingsParts';

registerUiTranslations(topologyTexts);

interface Props {
  readonly algorithm: Algorithm;
  readonly form: SettingsFormModel;
}

export function TopologySection({ algorithm, form }: Props): ReactNode {
  const { t } = useTranslation();
  const { scenario } = useApp().session;
  const kinds = listTopologyKinds(algorithm);
  if (kinds.length < 2) return null;
  const spec = getTopologySpec(scenario, algorithm) ?? { kind: 'mesh' };
  const current = 'kind' in spec ? spec.kind : 'edges';
  const exercise = findDefinition(scenario);
  return (
    <SettingsSection title={t('topology.title')}>
      <SettingsSelect
        label={t('topology.kind')}
        value={form.state.topology ?? current}
        hint={t('topology.hint')}
        options={(current === 'edges' ? ([current, ...kinds] as const) : kinds).map((value) => ({
          value,
          label: t(`topology.${value}`),
        }))}
        onChange={(kind) =>
          form.change({ topology: kind === current || kind === 'edges' ? undefined : kind })
        }
      />
      {'edges' in spec && form.state.topology === undefined && (
        <p className="note">{t('topology.edgeList', { edges: formatEdges(spec.edges) })}</p>
      )}
      {exercise?.fields.includes('topology') && (
        <div>
          <Button
            variant="outlined"
            onPress={() => {
              exerciseRequestStore.setState({ request: { algorithm: scenario.algorithm } });
              openDialog('exercise');
            }}
          >
            {t('topology.enterEdges')}
          </Button>
        </div>
      )}
    </SettingsSection>
  );
}
