/** The controls of What if? that change a setting of the original run. */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { formatDuration } from '../../../lib/textFormats';
import { readSettings } from '../../../session/whatIf/settings';
import type { OriginalRun, WhatIfChanges } from '../../../session/whatIf/types';
import { Segmented } from '../../components/forms/Segmented';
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
  const withValue = <Key extends keyof WhatIfChanges>(
    key: Key,
    value: WhatIfChanges[Key],
    mark: unknown,
  ): WhatIfChanges => {
    const { [key]: _, ...others } = changes;
    return value === mark ? others : { ...others, [key]: value };
  };
  const renderSlider = (key: 'nodes' | 'timeoutMs' | 'delayMs', label: string): ReactNode => {
    const range = marks[key];
    return (
      range && (
        <SettingSlider
          label={label}
          original={range}
          value={changes[key]}
          {...(key !== 'nodes' && { formatTime: (ms: number) => formatDuration(ms) })}
          onChange={(value) => void varyRun(app, withValue(key, value, range.value), drag.current)}
        />
      )
    );
  };
  const { algorithm, fencing } = marks;
  const chooseAlgorithm = (id: string): void => {
    if (id === (changes.algorithm ?? algorithm?.value)) return;
    const {
      timeoutMs: _timeout,
      bug: _bug,
      ...kept
    } = withValue('algorithm', id, algorithm?.value);
    void varyRun(app, kept);
  };
  return (
    <div
      className="what-if__settings"
      onPointerDown={() => (drag.current = {})}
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
      {fencing !== null && (
        <div className="row row--spread">
          <p aria-hidden>{t('whatIf.fencing')}</p>
          <Segmented
            label={t('whatIf.fencing')}
            segments={(['off', 'on'] as const).map((id) => ({ id, label: t(`whatIf.${id}`) }))}
            selected={(changes.fencing ?? fencing) ? 'on' : 'off'}
            onSelect={(id) => void varyRun(app, withValue('fencing', id === 'on', fencing))}
          />
        </div>
      )}
    </div>
  );
}
