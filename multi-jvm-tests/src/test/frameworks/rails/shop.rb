# The shop with Rails' cache for Redis, sessions of redis-actionpack, and Rack::Attack.

$stdout.sync = true

require "logger"
require "rails"
require "active_support/all"
require "action_controller/railtie"
require "redis-actionpack"
require "rack/attack"

class Shop < Rails::Application
  config.root = __dir__
  config.eager_load = false
  config.logger = Logger.new($stdout)
  config.secret_key_base = "only for tests"

  config.cache_store = :redis_cache_store, { url: ENV["REDIS_URL"], namespace: "cache", read_timeout: 10 }
  config.session_store :redis_store, servers: [ENV["REDIS_URL"]], expire_after: 2.hours
end

Rack::Attack.throttle("clients", limit: 3, period: 365.days) { |request| request.params["client"] }
Shop.initialize!

class ShopController < ActionController::Base
  def login
    request.session_options[:renew] = true
    request.session_options[:expire_after] = params[:seconds].to_i
    session[:user] = params[:user]
    confirm
  end

  def change
    session[:item] = params[:item]
    confirm
  end

  def show = render(plain: "#{session[:user] || "-"},#{session[:item] || "-"}")

  def logout
    reset_session
    confirm
  end

  def fetch = render(plain: Rails.cache.fetch(params[:key], expires_in: 1.hour) { params[:value] })

  def delete
    Rails.cache.delete(params[:key])
    confirm
  end

  def clear
    Rails.cache.clear
    confirm
  end

  def confirm = render(plain: "ok")
end

Rails.application.routes.draw do
  %w[login change show logout].each { |action| get action, to: "shop##{action}" }
  %w[fetch delete clear].each { |action| get "cache/#{action}", to: "shop##{action}" }
  get "limited", to: "shop#confirm"
end

Rack::Handler.get("webrick").run(Rails.application, Host: "127.0.0.1", Port: ENV["PORT"])
