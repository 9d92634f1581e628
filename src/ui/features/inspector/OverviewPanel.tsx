/** The Overview panel: the leader, the election, the nodes and their logs at the playhead, for any algorithm. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { OverviewElection } from './OverviewElectionSection';
import { OverviewLeader } from './OverviewLeaderSection';
import { OverviewLogs } from './OverviewLogsSection';
import { OverviewNodes } from './OverviewNodeTables';
import './overview.css';

export function OverviewPanel(): ReactNode {
  const { stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  return (
    <div key={opened} className="overview">
      <OverviewLeader />
      <OverviewLogs>
        <OverviewElection />
        <OverviewNodes />
      </OverviewLogs>
    </div>
  );
}
