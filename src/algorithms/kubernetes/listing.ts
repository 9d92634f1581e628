/** How the library lists Kubernetes Lease: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['k8s', 'kube', 'client-go', 'OpenShift'],
  essentials: ['cut-off'],
};
