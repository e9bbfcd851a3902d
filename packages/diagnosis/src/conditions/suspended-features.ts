/** Why a setting can be without effect, and what to do, by the label in `quorate_feature_suspended`. */
export const suspendedFeatures = {
  'lease-checkpoints':
    'While a member runs etcd, a new leader gives every lease its full time. Switch the other members to Quorate too.',
  'several-learners':
    'While a member runs etcd 3.5, or has not connected and so may, the cluster takes only one learner. Start that member with Quorate, or replace it.',
} as const;
