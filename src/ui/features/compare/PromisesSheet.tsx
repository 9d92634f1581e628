/**
 * Compares the algorithms' guarantees: the measured outcome of each class of fault, and the
 * properties that each algorithm states.
 */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import measured from '../../../../docs/faults.md?raw';
import { faultRows } from '../../../lab/faultRows';
import { cellsOf, keyOf } from '../../../lab/faultTable';
import { propertiesOf } from '../../../properties/registry';
import type { RunView } from '../../../session/types';
import type { Side } from '../../state/context/beside';
import { besideStore } from '../../state/context/beside';
import { groupByCategory } from '../inspector/checkGroups';

const CELLS = cellsOf(measured);

/** Marks a fault that cannot be applied to a running cluster. */
const REFUSED = 'X';

/** Returns this run's column in the table of measured fault outcomes. */
function columnOf({ scenario, algorithm }: RunView): string {
  const variant = scenario.params?.['variant'] ?? algorithm.variantNames[0];
  return typeof variant === 'string' ? `${algorithm.id} ${variant}` : algorithm.id;
}

export function PromisesSheet(): ReactNode {
  const { t } = useTranslation();
  const sides = useStore(besideStore, ({ now }) => now?.sides) ?? [];
  const columns = sides.map(({ app }) => columnOf(app.session));
  const rows = faultRows.flatMap(({ id, deed }) => {
    const letters = columns.map((column) => CELLS.get(keyOf(column, id)) ?? 'unmeasured');
    return letters.includes(REFUSED) ? [] : [{ id, deed, letters }];
  });
  return (
    <div className="promises">
      <p className="dialog__intro">{t('promises.intro')}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('promises.fault')}</th>
            {sides.map(({ name }) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, deed, letters }) => (
            <tr key={id}>
              <th scope="row">{deed}</th>
              {letters.map((cell, index) => (
                <td key={sides[index]?.name}>
                  {cell
                    .split(' ')
                    .map((letter) => t(`promises.${letter}`))
                    .join(' ')}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {sides.map((side) => (
        <Claims key={side.name} side={side} />
      ))}
    </div>
  );
}

/** Lists an algorithm's properties with their assumptions. */
function Claims({ side }: { readonly side: Side }): ReactNode {
  const { t } = useTranslation();
  const { session } = side.app;
  const { id: algorithm, workload } = session.algorithm;
  const groups = groupByCategory(session.findings(), propertiesOf(algorithm, workload?.id));
  return (
    <section>
      <h3>{t('promises.claims', { name: side.name })}</h3>
      <p>{session.algorithm.idea}</p>
      {groups.map(({ category, findings }) => (
        <Fragment key={category}>
          <h4>{t(`category.${category}`)}</h4>
          <ul>
            {findings.map(({ id, claim, assumes }) => (
              <li key={id}>
                {t(claim, { defaultValue: claim })}
                {assumes !== '' && (
                  <span className="promises__assumes">
                    {' '}
                    {t('promises.assumes', { what: assumes })}
                  </span>
                )}
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
    </section>
  );
}
