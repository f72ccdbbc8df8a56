# A provider's configuration is either in a Secret or, after its migration, in a ModuleConfig, NodeGroups and instance classes.
provider_form() {
  # class_of GROUP: prints KIND/NAME of its instance class, only the slash if it has none, and nothing without a NodeGroup.
  class_of() {
    kube get nodegroup "$1" --ignore-not-found -o 'jsonpath={.spec.cloudInstances.classReference.kind}/{.spec.cloudInstances.classReference.name}'
  }
  # find_class GROUP: sets class, which is / before the migration. The old Secret proves nothing, because it may remain.
  find_class() {
    local cloud
    class=$(class_of "$1") || refuse "$(tell 'the NodeGroup %s cannot be read' "$1")"
    if [[ $class = ?*/?* ]]; then return; fi
    cloud=$(kube get moduleconfig cloud-provider-yandex --ignore-not-found -o 'jsonpath={.spec.settings.provider.parameters.cloudID}') ||
      refuse "$(tell 'the ModuleConfig cloud-provider-yandex cannot be read')"
    # The conversion of old settings fills in a placeholder, and is not the migration.
    if [[ -z $cloud || $cloud = PLACEHOLDER* ]]; then class=/ && return; fi
    refuse "$(tell 'the provider has been migrated, but the NodeGroup %s has no cloudInstances. Set migrated in DhctlYandexCloud: kvorum apply then restores the field.' "$1")"
  }
  find_class master
}
