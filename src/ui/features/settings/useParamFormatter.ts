/**
 * Formats parameter values, units, bounds, choices and variant names. An algorithm can supply
 * labels for a choice (`<help key>.<choice>`) or a variant (`variant.<id>`). Otherwise the ID is
 * shown.
 */
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Json, ParamSpec } from '../../../engine/protocol';
import { getParamBounds } from '../../../scenario/editing/algorithmCompatibility';
import { formatNumber } from '../../../i18n/formatNumber';
import type { FormParamSpec } from './paramFormValues';
import { getVariantLabel } from '../../lib/labels/paramLabel';
import { appendTimeUnit } from '../../../lib/textFormats';
import { useTimeFormatter } from '../../../i18n/initTranslations';

export interface ParamFormatter {
  unit(unit: ParamSpec['unit']): string;
  value(spec: FormParamSpec, value: Json): string;
  /** Describes the allowed range, or returns null for non-numeric parameters. */
  bounds(spec: ParamSpec): string | null;
  choice(spec: ParamSpec, choice: string): string;
  variant(id: string): string;
}

type Texts = { readonly [key: string]: string };

const HOUR_MS = 3_600_000;

export function useParamFormatter(texts: Texts): ParamFormatter {
  const { t, i18n } = useTranslation();
  const { language } = i18n;
  const times = useTimeFormatter();
  return useMemo(() => {
    const formatValue = (value: number): string => formatNumber(value, 6, language);
    const time = (ms: number): string =>
      times.unit === 'ms' && ms >= HOUR_MS && ms % HOUR_MS === 0
        ? t('params.hours', { hours: formatValue(ms / HOUR_MS) })
        : appendTimeUnit(formatValue(ms), times.unit);
    const withUnit = (unit: ParamSpec['unit'], value: number): string =>
      unit === 'ms' ? time(value) : formatValue(value);
    const formatter: ParamFormatter = {
      unit: (unit) => (unit === 'ms' ? times.unit : ''),
      choice: ({ help }, choice) =>
        choice === '' ? t('params.nodes') : (texts[`${help}.${choice}`] ?? choice),
      variant: (id) => getVariantLabel(id, texts),
      bounds: (spec) => {
        if (!['number', 'range', 'numberOrNull', 'numbers'].includes(spec.shape)) return null;
        const { min, max } = getParamBounds(spec);
        return t('params.bounds', {
          low: withUnit(spec.unit, min),
          high: withUnit(spec.unit, max),
        });
      },
      value: (spec, value) => {
        if (value === null) return t(spec.whenOn === undefined ? 'params.off' : 'params.notGiven');
        if (typeof value === 'boolean') return t(value ? 'params.on' : 'params.off');
        if (typeof value === 'number') return withUnit(spec.unit, value);
        if (typeof value === 'string') return formatter.choice(spec, value);
        if (!Array.isArray(value)) return JSON.stringify(value);
        if (value.length === 0 && spec.shape === 'numbers') return t('params.off');
        const parts = (value as readonly Json[]).map((one) =>
          typeof one === 'number' ? formatValue(one) : String(one),
        );
        const all =
          spec.shape === 'range'
            ? t('params.range', { low: parts[0], high: parts[1] })
            : parts.join(', ');
        return `${all} ${spec.shape === 'choiceOrNodes' ? '' : formatter.unit(spec.unit)}`.trim();
      },
    };
    return formatter;
  }, [t, language, times, texts]);
}
