/** The cluster's status as the views show it, which the guide may hold back. */
import type { ClusterStatus } from '../../../measure/clusterStatus';
import { getStatus } from '../../../measure/measureAtPlayhead';
import type { App } from './appContext';

export const getShownStatus = (app: App): ClusterStatus =>
  app.guide.getState().getHeldStatus(app) ?? getStatus(app.session);
