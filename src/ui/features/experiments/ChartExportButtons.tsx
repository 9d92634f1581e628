/** Buttons that export the dialog's chart as SVG or PNG. The export code loads on first use. */
import { ImageDown } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/globalUiStore';
import { useApp } from '../../state/context/appContext';
import { resolveTheme, usePrefersDarkMode } from '../../state/persistence/theme';
import { Checkbox } from '../../components/Checkbox';
import { ExportButton } from '../notices/ExportButton';

interface Props {
  readonly within: RefObject<HTMLElement | null>;
  /** The file name, without its extension. */
  readonly name: string;
  readonly title: string;
  /** A description of the injected faults, for the exported chart. Null if the chart is not of the open run. */
  readonly faults: string | null;
  /** Explains how to read the chart. Null uses the text shown in the dialog. */
  readonly how: string | null;
  readonly notes: readonly string[];
}

const FORMATS = ['svg', 'png'] as const;
const OPTION_NAMES = ['wide', 'night', 'transparent'] as const;

export function ChartExportButtons(props: Props): ReactNode {
  const { within, title, faults, how, notes } = props;
  const { t } = useTranslation();
  const { session } = useApp();
  const theme = useStore(pageStore, (state) => state.theme);
  const shown = resolveTheme(theme, usePrefersDarkMode());
  const [options, setOptions] = useState({
    wide: true,
    night: shown === 'night',
    transparent: false,
  });
  const style = { ...options, look: options.night ? 'night' : 'paper' } as const;
  const save = async (as: (typeof FORMATS)[number]): Promise<void> => {
    const { saveChartsAsImage } = await import('../export/exportCharts');
    const { formatBugLabel } = await import('../../../export/bugLabel');
    if (within.current === null) return;
    await saveChartsAsImage({
      within: within.current,
      name: props.name,
      title,
      subtitle: faults === null ? '' : `${faults} ${formatBugLabel(session)}`.trim(),
      how,
      notes,
      style,
      as,
    });
  };
  const buttons = FORMATS.map((kind) => (
    <ExportButton
      key={kind}

      icon={ImageDown}
      label={t(`batch.chart.${kind}`)}
      save={() => save(kind)}
    />
  ));
  return (
    <>
      {buttons}
      {OPTION_NAMES.map((name) => (
        <Checkbox
          key={name}
          label={t(`batch.chart.${name}`)}
          checked={options[name]}
          onChange={(on) => setOptions({ ...options, [name]: on })}
        />
      ))}
    </>
  );
}
