/** Buttons that export the dialog's chart as SVG or PNG. The export code loads on first use. */
import { ImageDown } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/pageStore';
import { Press } from '../../components/Press';
import { shownTheme, useDarkSystem } from '../../state/persistence/theme';
import { tryExport } from '../../state/actions/tryExport';
import { Check } from '../../components/Check';

interface Props {
  readonly within: RefObject<HTMLElement | null>;
  readonly title: string;
  /** Explains how to read the chart. Null uses the text shown in the dialog. */
  readonly how: string | null;
  readonly notes: readonly string[];
}

const KINDS = ['svg', 'png'] as const;
const WISHES = ['wide', 'night', 'transparent'] as const;

export function ChartButtons({ within, title, how, notes }: Props): ReactNode {
  const { t } = useTranslation();
  const theme = useStore(pageStore, (state) => state.theme);
  const shown = shownTheme(theme, useDarkSystem());
  const [wish, setWish] = useState({ wide: true, night: shown === 'night', transparent: false });
  const style = { ...wish, look: wish.night ? 'night' : 'paper' } as const;
  const save = async (as: (typeof KINDS)[number]): Promise<void> => {
    const { saveCharts } = await import('../export/charts');
    if (within.current === null) return;
    await saveCharts({ within: within.current, name: 'runs', title, how, notes, style, as });
  };
  const buttons = KINDS.map((kind) => (
    <Press
      key={kind}
      className="button--outlined"
      label={t(`many.chart.${kind}`)}
      icon={ImageDown}
      iconSize={18}
      onPress={() => void tryExport(() => save(kind))}
    >
      {t(`many.chart.${kind}`)}
    </Press>
  ));
  return (
    <>
      {buttons}
      {WISHES.map((name) => (
        <Check
          key={name}
          label={t(`many.chart.${name}`)}
          isOn={wish[name]}
          onTurn={(on) => setWish({ ...wish, [name]: on })}
        />
      ))}
    </>
  );
}
