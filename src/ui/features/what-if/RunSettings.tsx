/** The controls of What if? that change a setting of the original run. */
import { Dices, PowerOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { readSettings } from '../../../session/whatIf/settings';
import type { OriginalRun, WhatIfChanges } from '../../../session/whatIf/types';
import { Button } from '../../components/Button';
import { Segmented } from '../../components/forms/Segmented';
import { generateSeed } from '../../lib/randomSeed';
import { useMainApp } from '../../state/context/currentMode';
import { SettingSlider } from './SettingSlider';
import type { Variation } from './variation';
import { requestStore, varyRun } from './variation';

interface Props {
  readonly original: OriginalRun;
  readonly variation: Variation | undefined;
}

export function RunSettings({ original, variation }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useMainApp();
  const changes = useStore(requestStore, ({ pending }) => pending) ?? variation?.changes ?? {};
  const marks = variation?.marks ?? readSettings(original);
  const drag = useRef({});
  /** A setting that is back at its mark is no longer a change. */
  const change = <Key extends keyof WhatIfChanges>(
    key: Key,
    value: WhatIfChanges[Key],
    mark?: unknown,
    { [key]: _, ...others } = changes,
  ): void => void varyRun(app, value === mark ? others : { ...others, [key]: value }, drag.current);
  const renderSlider = (key: 'nodes' | 'timeoutMs' | 'delayMs', label: string): ReactNode =>
    marks[key] && (
      <SettingSlider
        label={label}
        original={marks[key]}
        value={changes[key]}
        isTime={key !== 'nodes'}
        onChange={(value) => change(key, value, marks[key]!.value)}
      />
    );
  const { algorithm, fencing } = marks;
  const chooseAlgorithm = (id: string): void => {
    const { timeoutMs: _timeout, bug: _bug, ...kept } = changes;
    if (id !== (kept.algorithm ?? algorithm!.value))
      change('algorithm', id, algorithm!.value, kept);
  };
  return (
    <div
      className="what-if__settings"
      onPointerDown={() => (drag.current = {})}
      onClick={() => (drag.current = {})}
      onKeyDown={({ repeat }) => repeat || (drag.current = {})}
    >
      {algorithm && (
        <div>
          <p aria-hidden>{t('whatIf.algorithm')}</p>
          <Segmented
            label={t('whatIf.algorithm')}
            segments={algorithm.choices.map(({ id, name }) => ({
              id,
              label: t(`whatIf.short.${id}`, name),
              tip: name,
            }))}
            selected={changes.algorithm ?? algorithm.value}
            onSelect={chooseAlgorithm}
          />
        </div>
      )}
      {renderSlider('nodes', t('whatIf.nodes'))}
      {renderSlider('timeoutMs', marks.timeoutMs?.label ?? '')}
      {renderSlider('delayMs', t('whatIf.delay'))}
      {marks.delayMs && (
        <div className="row">
          <Button
            variant="outlined"
            icon={PowerOff}
            pressed={changes.crashesMajority ?? false}
            onPress={() => change('crashesMajority', !changes.crashesMajority, false)}
          >
            {t('whatIf.majority')}
          </Button>
          <Button variant="outlined" icon={Dices} onPress={() => change('seed', generateSeed())}>
            {t('way.newSeed')}
          </Button>
        </div>
      )}
      {fencing !== null && (
        <div className="row row--spread">
          <p aria-hidden>{t('whatIf.fencing')}</p>
          <Segmented
            label={t('whatIf.fencing')}
            segments={(['off', 'on'] as const).map((id) => ({ id, label: t(`whatIf.${id}`) }))}
            selected={(changes.fencing ?? fencing) ? 'on' : 'off'}
            onSelect={(id) => change('fencing', id === 'on', fencing)}
          />
        </div>
      )}
    </div>
  );
}
