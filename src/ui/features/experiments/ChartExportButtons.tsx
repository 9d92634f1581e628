/** Buttons that export the dialog's chart as SVG or PNG. The export code loads on first use. */
import { ImageDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { ChartSize } from '../../../export/chartImage';
import { pageStore } from '../../state/stores/globalUiStore';
import { resolveTheme, usePrefersDarkMode } from '../../state/persistence/theme';
import { Checkbox } from '../../components/forms/Checkbox';
import { ExportButton } from '../notices/ExportButton';
import { experimentStore } from './experimentStore';
import { ExportSizeContext } from './useChartSize';

interface Props {
  /** Rendered again outside the page, so that the image does not depend on the size of the window. */
  readonly chart: ReactNode;
  /** The file name, without its extension. */
  readonly name: string;
  readonly title: string;
  /** A description of the injected faults, for the exported chart. Null if the chart is not of an experiment. */
  readonly faults: string | null;
  /** Sentences that explain how to read the chart. */
  readonly notes: readonly string[];
}

const FORMATS = ['svg', 'png'] as const;
const OPTION_NAMES = ['wide', 'night', 'transparent'] as const;

export function ChartExportButtons(props: Props): ReactNode {
  const { chart, title, faults, notes } = props;
  const { t } = useTranslation();
  const theme = useStore(pageStore, (state) => state.theme);
  const shown = resolveTheme(theme, usePrefersDarkMode());
  const [options, setOptions] = useState({
    wide: true,
    night: shown === 'night',
    transparent: false,
  });
  const style = { ...options, look: options.night ? 'night' : 'paper' } as const;
  const [copy, setCopy] = useState<ReactNode>(null);
  const render = (size: ChartSize): Element => {
    const host = document.createElement('div');
    flushSync(() =>
      setCopy(createPortal(<ExportSizeContext value={size}>{chart}</ExportSizeContext>, host)),
    );
    const rendered = host.cloneNode(true) as Element;
    setCopy(null);
    return rendered;
  };
  const save = async (as: (typeof FORMATS)[number]): Promise<void> => {
    const { saveChartAsImage } = await import('../export/exportCharts');
    const { formatBugLabel } = await import('../../../export/bugLabel');
    const [measured] = experimentStore.getState().clusters;
    await saveChartAsImage({
      render,
      name: props.name,
      title,
      subtitle: faults === null || !measured ? '' : `${faults} ${formatBugLabel(measured)}`.trim(),
      note: notes.join(' '),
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
      {copy}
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
