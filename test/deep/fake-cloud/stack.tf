terraform {
  required_providers {
    yandex = { source = "yandex-cloud/yandex" }
  }
  backend "s3" {
    bucket                      = "state"
    key                         = "test.tfstate"
    region                      = "ru-central1"
    endpoints                   = { s3 = "https://storage.yandexcloud.net" }
    skip_credentials_validation = true
    skip_metadata_api_check     = true
    skip_region_validation      = true
    skip_requesting_account_id  = true
    skip_s3_checksum            = true
  }
}

provider "yandex" {
  folder_id = "folder"
  zone      = "ru-central1-a"
}

variable "cores" { default = 2 }
variable "data_size" { default = 10 }
# A second machine, and how it differs from one that the cloud would accept.
variable "second" {
  type    = map(string)
  default = null
}

data "yandex_compute_image" "debian" { family = "debian-13" }

resource "yandex_vpc_network" "main" { name = "main" }

resource "yandex_vpc_subnet" "main" {
  name           = "main"
  network_id     = yandex_vpc_network.main.id
  v4_cidr_blocks = ["10.0.0.0/24"]
}

resource "yandex_compute_disk" "data" {
  name = "data"
  size = var.data_size
}

resource "yandex_compute_instance" "first" {
  name                      = "first"
  hostname                  = "first-host"
  allow_stopping_for_update = true
  resources {
    cores  = var.cores
    memory = 4
  }
  boot_disk {
    initialize_params {
      image_id = data.yandex_compute_image.debian.id
      size     = 20
    }
  }
  secondary_disk {
    disk_id     = yandex_compute_disk.data.id
    device_name = "data"
  }
  network_interface {
    subnet_id  = yandex_vpc_subnet.main.id
    ip_address = "10.0.0.10"
    nat        = true
  }
}

resource "yandex_compute_instance" "second" {
  count    = var.second == null ? 0 : 1
  name     = lookup(var.second, "name", "second")
  hostname = lookup(var.second, "hostname", "second-host")
  resources {
    cores  = 2
    memory = 4
  }
  boot_disk {
    initialize_params { image_id = data.yandex_compute_image.debian.id }
  }
  dynamic "secondary_disk" {
    for_each = lookup(var.second, "disk", null) == null ? [] : [yandex_compute_disk.data.id]
    content { disk_id = secondary_disk.value }
  }
  network_interface {
    subnet_id  = yandex_vpc_subnet.main.id
    ip_address = lookup(var.second, "address", "10.0.0.11")
  }
}

output "public_address" { value = yandex_compute_instance.first.network_interface[0].nat_ip_address }
