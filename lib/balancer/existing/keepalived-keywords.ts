/** Common keywords of `vrrp_script` and `vrrp_instance` blocks that the model passes through as extra lines. */
export const PASSED_KEYWORDS: readonly string[] = `
  accept check_unicast_src debug dont_track_primary garp_lower_prio_delay garp_lower_prio_repeat garp_master_delay
  garp_master_refresh garp_master_refresh_repeat garp_master_repeat init_fail mcast_src_ip no_accept notify
  notify_backup notify_fault notify_master notify_stop preempt preempt_delay promote_secondaries smtp_alert strict_mode
  track_file track_interface track_process unicast_ttl use_vmac user version virtual_ipaddress_excluded virtual_routes
  virtual_rules vmac_xmit_base`
  .trim()
  .split(/\s+/);
